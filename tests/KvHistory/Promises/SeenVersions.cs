namespace KvHistory.Promises;

/// <summary>
/// Which version an operation has seen at least, from what was known before it began. For the acknowledged operations
/// of one key with quorums that have a replica in common.
/// </summary>
/// <param name="writes">All that may have had an effect on the key, with any quorum and outcome.</param>
internal sealed class SeenVersions(IReadOnlyList<Operation> writes, IReadOnlyList<Operation> operations)
{
    /// <summary>
    /// Of values that a quorum has read: those are not stamped anew any more, whatever became of the write.
    /// </summary>
    private readonly Dictionary<string, ulong> _readVersions = operations
        .Where(operation => operation is { Kind: OperationKind.Get, Value: not null, Version: not null })
        .GroupBy(read => read.Value!)
        .ToDictionary(ofValue => ofValue.Key, ofValue => ofValue.Min(read => read.Version!.Value));

    /// <summary>One for each operation that has seen something too old; none when all is well.</summary>
    public IEnumerable<string> Objections()
    {
        var ended = new PriorityQueue<(Operation Operation, ulong Version), long>();
        (Operation? Operation, ulong Version) newest = default;
        foreach (var operation in operations.OrderBy(operation => operation.Start))
        {
            for (; ended.TryPeek(out var before, out _) && before.Operation.Precedes(operation); ended.Dequeue())
                newest = before.Version > newest.Version ? before : newest;
            var seen = LeastSeen(operation, newest.Version);
            if (seen is null || seen < newest.Version)
                yield return $"{operation}, but before it there was {newest.Operation}";
            ended.Enqueue((operation, seen ?? 0), operation.End);
        }
    }

    /// <param name="known">What it must not miss; 0 = nothing.</param>
    /// <returns>Null when nothing explains that it has found nothing.</returns>
    private ulong? LeastSeen(Operation operation, ulong known)
    {
        if (operation.Version is not null || operation.IsWrite)
            return operation.Version ?? known;
        if (operation.Value is not null || known == 0)
            return known;
        // A write whose version nobody knows may have any.
        return writes.Where(write => !operation.Precedes(write) && operation.MayMiss(write))
            .Select(write => VersionOf(write) ?? known)
            .Where(version => version >= known)
            .Min(version => (ulong?)version);
    }

    /// <summary>
    /// A read knows best: a node that was alone restamps writes after it has acknowledged them. Such a write has an
    /// open expiry, and if it expires unread, nobody learns its last version.
    /// </summary>
    private ulong? VersionOf(Operation write) =>
        write.Value is { } value && _readVersions.TryGetValue(value, out var read) ? read
        : write.ExpirySlack == long.MaxValue ? null
        : write.Version;
}
