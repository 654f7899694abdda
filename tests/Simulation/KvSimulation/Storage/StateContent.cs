using System.Collections.Immutable;
using KvNode.Storage;

namespace KvSimulation.Storage;

/// <summary>
/// All that a <see cref="SimulatedState"/> holds at one moment: so a snapshot costs nothing, and what is flushed is
/// flushed as one.
/// </summary>
internal sealed record StateContent(JournalMark Mark)
{
    public ImmutableSortedDictionary<Key, Entry> Rows { get; private init; } =
        ImmutableSortedDictionary<Key, Entry>.Empty;

    /// <summary>Which values expire when.</summary>
    public ImmutableSortedSet<(long ExpiresAt, Key Key)> Expiring { get; private init; } = [];

    /// <summary>No entry is newer, nor ever was.</summary>
    public Version Highest { get; private init; }

    /// <summary>With the entries of one event, in place of what was there.</summary>
    /// <param name="replacing">Gets each entry, with the row that it replaces.</param>
    public StateContent With(IReadOnlyList<Entry> entries, long sequenceNr, Action<Entry, Entry?>? replacing = null)
    {
        var (rows, expiring, highest) = (Rows.ToBuilder(), Expiring.ToBuilder(), Highest);
        foreach (var entry in entries)
        {
            if (entry.IsPromise)
                throw new InvalidOperationException($"a promise has reached the state: {entry}");
            var row = rows.GetValueOrDefault(entry.Key);
            replacing?.Invoke(entry, row);
            if (row?.ExpiresAt is { } former)
                expiring.Remove((former, entry.Key));
            if (entry.ExpiresAt is { } expiresAt)
                expiring.Add((expiresAt, entry.Key));
            if (entry.IsPurge)
                rows.Remove(entry.Key);
            else
                rows[entry.Key] = entry;
            highest = entry.Version > highest ? entry.Version : highest;
        }

        return this with
        {
            Rows = rows.ToImmutable(),
            Expiring = expiring.ToImmutable(),
            Highest = highest,
            Mark = Mark with { SequenceNr = sequenceNr },
        };
    }

    /// <summary>Values that have expired, in this order, behind one of them.</summary>
    public IEnumerable<Entry> Expired(Entry? after, long now) => Expiring
        .SkipWhile(row => after is not null && row.CompareTo((after.ExpiresAt!.Value, after.Key)) <= 0)
        .TakeWhile(row => row.ExpiresAt <= now)
        .Select(row => Rows[row.Key]);
}
