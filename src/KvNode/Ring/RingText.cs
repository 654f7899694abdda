using System.Globalization;
using System.Text;

namespace KvNode.Ring;

/// <summary>
/// A <see cref="RingState"/> as text, for gossip and for the file <c>ring</c>. Its hash is the ring's version. The
/// first line holds the ring's id and the number of its first members. Each further line is a node: ordinal, status,
/// first and present incarnation, address. The status may be followed by <c>,turns=N</c> and <c>,dead</c>.
/// </summary>
internal static class RingText
{
    private const string Head = "ring";
    private const string Turns = "turns=";
    private const string Dead = "dead";
    private const int WordsOfHead = 3;
    private const int WordsOfNode = 5;

    public static string Write(ulong id, int founders, IEnumerable<RingNode> nodes)
    {
        var text = new StringBuilder(FormattableString.Invariant($"{Head} {id:x16} {founders}\n"));
        foreach (var node in nodes)
        {
            var status = node.Status.ToString().ToLowerInvariant()
                + (node.Turns > 0 ? FormattableString.Invariant($",{Turns}{node.Turns}") : "")
                + (node.IsDead ? $",{Dead}" : "");
            text.Append(CultureInfo.InvariantCulture, $"{node.Ordinal} {status} {node.First} {node.Incarnation} ")
                .Append(node.PlacedAs).Append('\n');
        }

        return text.ToString();
    }

    /// <exception cref="FormatException">The text is no ring state, or one of a later release.</exception>
    public static RingState Read(string text)
    {
        var lines = text.Split('\n');
        var head = lines[0].Split(' ');
        if (head.Length != WordsOfHead || head[0] != Head)
            throw new FormatException($"no ring state: it begins with '{lines[0]}'");
        if (!ulong.TryParse(head[1], NumberStyles.HexNumber, CultureInfo.InvariantCulture, out var id))
            throw new FormatException($"no ring state: its id is '{head[1]}'");

        var nodes = lines[1..^1].Select(NodeIn).DistinctBy(node => node.Ordinal).OrderBy(node => node.Ordinal).ToList();
        var founders = NumberIn(head[2], 1, HashRing.MaxMembers);
        // The text must round-trip, or its hash would change and unknown content would be lost.
        if (nodes.Count == 0 || Write(id, founders, nodes) != text)
            throw new FormatException("no ring state that this release writes");
        return new RingState(IdOf(id, nodes.Take(founders).ToList()), founders, [.. nodes]);
    }

    /// <summary>Converts the id of a former release, which hashed the addresses as they were typed.</summary>
    private static ulong IdOf(ulong written, IReadOnlyCollection<RingNode> founders) =>
        written == RingState.IdOf(founders.Select(node => node.PlacedAs))
            ? RingState.IdOf(founders.Select(node => node.Address))
            : written;

    private static RingNode NodeIn(string line)
    {
        var words = line.Split(' ', WordsOfNode);
        var flags = words.Length == WordsOfNode ? words[1].Split(',') : [""];
        if (!Enum.TryParse<RingStatus>(flags[0], ignoreCase: true, out var status) || !Enum.IsDefined(status))
            throw new FormatException($"no node of a ring: '{line}'");
        var ordinal = NumberIn(words[0], 0, HashRing.MaxMembers - 1);
        return new RingNode(
            ordinal, NodeAddress.Canonical(words[4]), status, TimeIn(words[2]), TimeIn(words[3]))
        {
            PlacedAs = words[4],
            Turns = flags is [_, var turns, ..] && turns.StartsWith(Turns, StringComparison.Ordinal)
                ? NumberIn(turns[Turns.Length..], 1, int.MaxValue)
                : 0,
            IsDead = flags[^1] == Dead,
        };
    }

    private static int NumberIn(string word, int least, int most) =>
        int.TryParse(word, CultureInfo.InvariantCulture, out var number) && number >= least && number <= most
            ? number
            : throw new FormatException($"'{word}' is no number from {least} to {most}");

    private static long TimeIn(string word) =>
        long.TryParse(word, CultureInfo.InvariantCulture, out var time) && time >= 0
            ? time
            : throw new FormatException($"'{word}' is no incarnation");
}
