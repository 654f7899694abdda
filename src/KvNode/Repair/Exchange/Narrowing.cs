using KvMessages.Repair;

namespace KvNode.Repair.Exchange;

/// <summary>
/// Decides how far an exchange narrows down the leaves that differ before it lists them. A tree has a fixed number of
/// leaves, so listing one costs in proportion to the data. Each level of sixteenths divides that cost by 16.
/// <para>A part is left out only on the word of every participant's own hash of it, taken after the roots were read.
/// No hash is derived from its parent's, since writes go on between the levels.</para>
/// </summary>
internal sealed class Narrowing
{
    /// <summary>If one in so many entries has to be listed anyway, nearly every part would be.</summary>
    private const int Dense = 8;

    /// <summary>The entries of the fullest copy.</summary>
    private readonly long _entries;

    /// <param name="narrowFrom">See <see cref="RepairSettings.NarrowFrom"/>.</param>
    public Narrowing(ExchangeRules rules, int narrowFrom)
    {
        Rules = rules;
        _entries = rules.Participants.Max(EntriesOf);
        if (KnownDifferences() * Dense >= _entries)
            return;
        for (var left = _entries; left >= narrowFrom && Depth < TreeParts.MaxDepth; left /= TreeParts.Sixteenths)
            Depth++;
    }

    public ExchangeRules Rules { get; }

    /// <inheritdoc cref="NodeLimits.NarrowingPage"/>
    public int MaxRead { get; init; } = NodeLimits.Default.NarrowingPage;

    /// <summary>The depth at which parts are listed; 0 = whole leaves.</summary>
    public int Depth { get; }

    /// <summary>Divides the parts into those of single requests.</summary>
    public IEnumerable<TreeParts> Portions(TreeParts parts)
    {
        var each = Math.Max(1, _entries / TreeParts.CountAt(parts.Depth));
        var count = parts.Depth < Depth ? (int)Math.Clamp(MaxRead / each, 1, TreeParts.MaxCount) : TreeParts.MaxCount;
        return parts.Numbers.Chunk(count).Select(numbers => parts with { Numbers = numbers });
    }

    /// <param name="replies">Each participant's answer to the request for the parts' sixteenths.</param>
    /// <returns>The sixteenths in which there may be work.</returns>
    public TreeParts Differing(TreeParts parts, Leaves[] replies) =>
        parts.Below(Enumerable.Range(0, parts.Numbers.Length * TreeParts.Sixteenths)
            .Where(at => Rules.Differ(Array.ConvertAll(replies, reply => reply.Sixteenths[at]))));

    private static long EntriesOf(Participant participant) => participant.Summary.Root.Entries;

    /// <summary>How many keys make their parts differ, by the roots' counts alone. It only saves work.</summary>
    private long KnownDifferences()
    {
        if (Array.Find(Rules.Participants, each => each.Role == Role.Cleanup) is { } cleanup)
            return EntriesOf(cleanup);
        // Any copy but a target's may lack keys in the parts where it has none at all.
        return Rules.Participants.Max(each => each.Role == Role.Target
            ? _entries - EntriesOf(each)
            : Math.Min(EntriesOf(each), _entries - EntriesOf(each)));
    }
}
