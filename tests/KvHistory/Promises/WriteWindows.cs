namespace KvHistory.Promises;

/// <summary>
/// A write with a window never has a tag outside it, whatever its client was told. Since a key's tags only rise, it
/// cannot apply after a write in a later window. A 412 names a version outside the window.
/// </summary>
public static class WriteWindows
{
    /// <summary>One for each tag or refusal that does not fit its window; none when all is well.</summary>
    /// <param name="operations">Operations of keys whose values keep their tags: no counters.</param>
    /// <param name="snapshots">Snapshots of any nodes and times.</param>
    public static IReadOnlyList<string> Objections(
        IReadOnlyCollection<Operation> operations, IEnumerable<ReplicaSnapshot> snapshots)
    {
        var writes = operations.Where(write => write.Window is not null).ToList();
        var puts = writes.Where(write => write.Value is not null).ToLookup(put => (put.Key, put.Value));
        var read =
            from get in operations
            where get is { Kind: OperationKind.Get, IsAcknowledged: true, Version: not null }
            from put in puts[(get.Key, get.Value)]
            where !put.Window!.Contains(get.Version!.Value)
            select $"{put.Key}: read with a tag outside its window: {put}; {get}";
        var held =
            from snapshot in snapshots
            from row in snapshot.Entries
            from put in puts[(row.Key, row.Value.Value)]
            where !put.Window!.Contains(row.Value.Tag)
            select $"{put.Key}: stored with a tag outside its window: {put}; n{snapshot.Node} has {row.Value}";
        return [.. writes.Select(OfAnswer).OfType<string>(), .. read, .. held.Distinct()];
    }

    private static string? OfAnswer(Operation write)
    {
        var isInside = write.Version is { } version && write.Window!.Contains(version);
        return write switch
        {
            { IsAcknowledged: true } when !isInside => $"{write.Key}: applied outside its window: {write}",
            { Status: 412 } when isInside || write.Version is null =>
                $"{write.Key}: refused without a version outside its window: {write}",
            _ => null,
        };
    }
}
