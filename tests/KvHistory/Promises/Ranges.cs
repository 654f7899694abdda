namespace KvHistory.Promises;

/// <summary>
/// A range shows each key once, in order, and no more than its limit. A complete one misses nothing: that of the
/// cluster is not older than what a majority had acknowledged before, that of a node not older than what all replicas
/// had. One that breaks off promises nothing of what it has not shown. Values are judged as those of reads are
/// (<see cref="RangeRead.Reads"/>); that of the cluster never shows a write that had been refused before. A folder is
/// shown once, and for a key that has a value.
/// </summary>
public static class Ranges
{
    /// <summary>One for each entry that is out of place, too old or missing; none when all is well.</summary>
    /// <param name="ranges">In any order.</param>
    /// <param name="operations">Operations of all keys, with any quorum.</param>
    /// <param name="replicasOf">The nodes that a key belongs to, by key.</param>
    public static IReadOnlyList<string> Objections(
        IEnumerable<RangeRead> ranges, IReadOnlyCollection<Operation> operations,
        Func<string, IReadOnlyList<int>> replicasOf)
    {
        var writes = operations.Where(operation => operation.IsWrite && operation.Outcome != Outcome.Refused)
            .ToLookup(write => write.Key);
        var refused = operations.Where(operation => operation is { Kind: OperationKind.Put, MayApply: false })
            .ToLookup(put => (put.Key, put.Value));
        return
        [
            .. ranges.SelectMany(range =>
                Disorder(range).Concat(Gaps(range)).Concat(Surfaced(range)).Concat(EmptyFolders(range, writes))),
        ];

        IEnumerable<string> Surfaced(RangeRead range) => range.Items.SelectMany(item => refused[(item.Key, item.Value)])
            .Where(put => range.IsCluster && put.End < range.Start)
            .Select(put => $"{range} has a value of {put.Key} that was not applied: {put}");

        IEnumerable<string> Gaps(RangeRead range)
        {
            var shown = range.Items.DistinctBy(item => item.Key).ToDictionary(item => item.Key, item => item.Version);
            return operations.Where(operation => range.Tells(operation.Key) && MustShow(range, operation))
                .GroupBy(operation => operation.Key)
                .Select(ofKey => ofKey.MaxBy(operation => operation.Version)!)
                .Where(known => shown.TryGetValue(known.Key, out var version)
                    ? version < known.Version
                    : !writes[known.Key].Any(write => Explains(range, write, known)))
                .Select(known => $"{range} has {(shown.ContainsKey(known.Key) ? "something older" : "nothing")} of "
                    + $"{known.Key}, but before it there was {known}");
        }

        bool MustShow(RangeRead range, Operation operation) =>
            operation is { IsAcknowledged: true, Version: not null } && operation.End < range.Start
            && (range.IsCluster
                ? operation.IsQuorum
                : operation.Ack == operation.From && replicasOf(operation.Key).Contains(range.Node));
    }

    private static IEnumerable<string> EmptyFolders(RangeRead range, ILookup<string, Operation> writes) => range.Items
        .Where(item => range.FolderOf(item.Key) is not null)
        .Where(item => range.Clocks.RuleOut(item.ExpiresAt) || writes[item.Key].Any(
            write => write is { Kind: OperationKind.Delete, IsAcknowledged: true } && write.Version == item.Version))
        .Select(item => $"{range} has a folder for {item.Key}, which is deleted or expired");

    private static IEnumerable<string> Disorder(RangeRead range)
    {
        foreach (var (item, next) in range.Items.Zip(range.Items.Skip(1)))
        {
            if (string.CompareOrdinal(item.Key, next.Key) >= 0)
                yield return $"{range} has {next.Key} behind {item.Key}";
            if (range.FolderOf(item.Key) is { } folder && folder == range.FolderOf(next.Key))
                yield return $"{range} has the folder {folder} twice";
        }

        foreach (var item in range.Items.Where(item => !range.IsInRange(item.Key)))
            yield return $"{range} has {item.Key}, which lies outside";
        if (range.Items.Count > range.Limit)
            yield return $"{range} goes beyond its limit";
    }

    /// <summary>After this write there was nothing to be shown, and it may be newer than what is known.</summary>
    private static bool Explains(RangeRead range, Operation write, Operation known) =>
        write.Start <= range.End
        && (write.Value is null || range.Clocks.MayRuleOut(write.ExpiresAt))
        && write.MayBeNewerThan(known);
}
