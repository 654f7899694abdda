namespace KvHistory.Promises;

/// <summary>
/// A read with any quorum returns what somebody wrote for its key, and not before it was written. That is all that is
/// promised of a read below a quorum: it may miss writes, go back, and show an attempt of a conditional write that
/// is refused in the end.
/// </summary>
public static class KnownReads
{
    /// <summary>One for each read of something invented; none when all is well.</summary>
    public static IReadOnlyList<string> Objections(IReadOnlyCollection<Operation> operations)
    {
        var writes = operations
            .Where(operation => operation is { Kind: OperationKind.Put } and ({ MayApply: true } or { Condition: { } }))
            .ToLookup(put => (put.Key, put.Value));
        return [.. operations
            .Where(operation => operation is { Kind: OperationKind.Get, IsAcknowledged: true, Value: not null })
            .Where(read => writes[(read.Key, read.Value)].All(put => read.Precedes(put) || IsDirty(read, put)))
            .Select(read => writes[(read.Key, read.Value)].FirstOrDefault() switch
            {
                null => $"{read}, but nobody put that",
                var late when read.Precedes(late) => $"{read}, but this was put only later: {late}",
                var refused => $"{read}, but this was not applied: {refused}",
            })];
    }

    private static bool IsDirty(Operation read, Operation put) => read.IsQuorum && !put.MayApply;
}
