using KvHistory;
using KvHistory.Linearizability;
using KvHistory.Promises;

namespace KvSimulation.Verdicts;

/// <summary>Holds the store's promises against what the clients know and what the replicas hold.</summary>
/// <param name="operations">Those of the load.</param>
/// <param name="ranges">What the clients read meanwhile.</param>
/// <param name="lastReads">After all has healed: of every key, first with all replicas, which mends stale ones, then
/// with a majority.</param>
/// <param name="snapshots">One of each node, after these, without what has expired by then.</param>
/// <param name="disks">What the nodes held durably, at any times.</param>
/// <param name="replicasOf">The nodes that a key belongs to.</param>
/// <param name="bound">Of the versions that right clocks take.</param>
internal sealed class Judge(
    IReadOnlyList<Operation> operations,
    IReadOnlyList<RangeRead> ranges,
    IReadOnlyList<Operation> lastReads,
    IReadOnlyList<ReplicaSnapshot> snapshots,
    IReadOnlyList<ReplicaSnapshot> disks,
    Func<string, IReadOnlyList<int>> replicasOf,
    VersionBound bound)
{
    /// <summary>
    /// Partitions have moved and tombstones were dropped. So a single disk may lose rows, and only at the end is it
    /// known which keys belong there.
    /// </summary>
    public bool RowsGo { get; init; }

    /// <summary>When a disk was last destroyed, in ticks; 0 = never.</summary>
    public long LastLoss { get; init; }

    /// <summary>A line or more for each promise that was not kept.</summary>
    public IReadOnlyList<string> Objections()
    {
        IReadOnlyList<Operation> all = [.. operations, .. lastReads];
        IReadOnlyList<Operation> withRanges = [.. all, .. ranges.SelectMany(range => range.Reads)];
        return
        [
            .. ReplicaOrder.Objections(RowsGo ? [] : disks),
            .. LinearizabilityChecker.Check(all).Select(verdict => verdict.Message),
            .. LostWrites.Objections(operations, lastReads),
            .. VersionOrder.Objections(all),
            .. Comebacks.Objections(all, snapshots, bound),
            .. Expiry.Objections(withRanges),
            .. KnownReads.Objections(withRanges),
            .. UniqueVersions.Objections(withRanges, [.. snapshots, .. disks]),
            .. Ranges.Objections(ranges, operations, RowsGo ? _ => [] : replicasOf),
            .. Convergence.Objections(RowsGo ? [.. snapshots.Select(ValuesOf)] : snapshots, replicasOf),
            .. Copies.Objections(RowsGo ? snapshots : [.. snapshots, .. disks], replicasOf),
            .. Durability.Objections(RowsGo ? Lasting() : all, snapshots, replicasOf),
            .. Unanswered(),
        ];
    }

    /// <summary>Values still expire, and their tombstones go from one replica after the other.</summary>
    private static ReplicaSnapshot ValuesOf(ReplicaSnapshot snapshot) =>
        snapshot with { Entries = snapshot.Entries.Where(entry => entry.Value.Value is not null).ToDictionary() };

    /// <summary>The writes that every owner must hold in the end, or something newer.</summary>
    private IEnumerable<Operation> Lasting()
    {
        var writes = operations.Where(operation => operation.IsWrite && operation.Outcome != Outcome.Refused).ToList();
        var ends = writes.Where(write => write.Value is null || write.ExpiresAt is not null).ToLookup(end => end.Key);
        return writes
            .Where(write => (write.IsQuorum || write.Start > LastLoss)
                && !ends[write.Key].Any(end => end.MayBeNewerThan(write)))
            .Select(write => write with { Ack = replicasOf(write.Key).Count });
    }

    /// <summary>A healthy cluster answers.</summary>
    private IEnumerable<string> Unanswered() => lastReads.GroupBy(read => (read.Key, read.Node))
        .Where(reads => !reads.Any(read => read.IsAcknowledged))
        .Select(reads => $"{reads.Key.Key}: after all had healed n{reads.Key.Node} did not answer: {reads.Last()}");
}
