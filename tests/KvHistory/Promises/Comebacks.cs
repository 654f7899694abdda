namespace KvHistory.Promises;

/// <summary>
/// What was answered before an acknowledged write began never takes that one's place. Of a write whose outcome the
/// store has left open this holds as far as clocks can tell the order: it may show itself late, but not under a version
/// that was beyond the <see cref="VersionBound"/> when it was answered. Linearizability allows it at any time.
/// </summary>
public static class Comebacks
{
    /// <summary>One for each value or deletion that came back; none when all is well.</summary>
    /// <param name="operations">Operations of any keys and quorums.</param>
    /// <param name="snapshots">After all has healed: they show the versions of deletions, which reads do not.</param>
    public static IReadOnlyList<string> Objections(
        IReadOnlyCollection<Operation> operations, IEnumerable<ReplicaSnapshot> snapshots, VersionBound bound)
    {
        var writes = operations.Where(operation => operation.MayApply || operation.Condition is not null)
            .ToLookup(write => write.Key);
        var read = operations
            .Where(operation => operation is { Kind: OperationKind.Get, IsQuorum: true, Version: not null })
            .Select(read => new Sight(
                read.Key, new ReplicaEntry(read.Version!.Value, read.Value, read.ExpiresAt), read.Start, read));
        var held = snapshots.SelectMany(snapshot => snapshot.Entries.Select(entry => new Sight(
            entry.Key, entry.Value, snapshot.At, $"n{snapshot.Node} has {entry.Value}")));
        return [.. read.Concat(held)
            .DistinctBy(sight => (sight.Key, sight.Entry.Tag))
            .OrderBy(sight => sight.Key, StringComparer.Ordinal).ThenBy(sight => sight.At)
            .Select(sight => Objection(sight, [.. writes[sight.Key]], bound)).OfType<string>()];
    }

    private static string? Objection(Sight sight, Operation[] writes, VersionBound bound)
    {
        // Of deletions nobody can tell which one it was: each must be impossible.
        var origins = writes.Where(write => MayHaveWritten(write, sight.Entry))
            .Select(write => (Write: write, Later: Array.Find(writes, later => Replaced(write, later, sight))))
            .ToArray();
        return origins.Length > 0 && Array.TrueForAll(origins, origin =>
            origin.Later is not null && sight.Entry.Tag > bound.HighestAt(origin.Write.End))
            ? $"{sight.Key}: came back is {origins[0].Write}, although later there was {origins[0].Later}: "
                + sight.Where
            : null;
    }

    /// <summary>A ballot gives a key without a row a tombstone, whatever becomes of its write.</summary>
    private static bool MayHaveWritten(Operation write, ReplicaEntry entry) => write.Value == entry.Value
        || (entry.Value is null && (write.ExpiresAt is not null || write.Condition is not null));

    /// <summary>
    /// The store was done with the one when the other began. Without an answer it may still be at work.
    /// </summary>
    private static bool Replaced(Operation write, Operation later, Sight sight) =>
        write.IsAnswered && write.Precedes(later) && later is { IsAcknowledged: true, IsQuorum: true }
        && later.End < sight.At && !(later.Version >= sight.Entry.Tag);

    private sealed record Sight(string Key, ReplicaEntry Entry, long At, object Where);
}
