using KvMessages.Repair;
using KvNode.Restore;

namespace KvNode.Repair.Watermarks;

/// <summary>
/// Works out from a node's watermarks until when its entries reflect every deletion. Times are Unix milliseconds.
/// </summary>
internal static class KnownDeletions
{
    private const long MaxMargin = TimeSpan.MillisecondsPerHour;

    /// <summary>The times of each partition, for a node backup.</summary>
    public static BackupWatermarks ByPartition(WatermarkSheet sheet, HashRing ring, RingMember self)
    {
        var owned = OwnedBy(self, ring).ToHashSet();
        return new BackupWatermarks(
            [
                .. sheet.Marks.Select((mark, partition) =>
                    CurrentUntil(mark, sheet.IsWhole(ring.LossOf(self), partition), owned.Contains(partition))),
            ],
            [.. sheet.Marks.Select(mark => mark.Settled.Milliseconds)]);
    }

    /// <summary>One time for the whole node, for a database dump.</summary>
    public static long Overall(WatermarkSheet sheet, HashRing ring, RingMember self)
    {
        // Until its refill, even a partition that the node has given away may hold deleted values.
        if (!Enumerable.Range(0, Key.Partitions).All(partition => sheet.IsWhole(ring.LossOf(self), partition)))
            return 0;
        var times = ByPartition(sheet, ring, self).CurrentUntil;
        // A new member has no watermarks for the partitions that it has never held.
        var held = OwnedBy(self, ring).Select(partition => times[partition]).Concat(times.Where(time => time > 0));
        return held.Min() ?? 0;
    }

    /// <param name="isWhole">A copy that waits for its refill may be older than its watermark.</param>
    /// <param name="isOwner">An owner has fetched the partition from copies that had reached its cutoff.</param>
    public static long CurrentUntil(RepairMark mark, bool isWhole, bool isOwner)
    {
        if (!isWhole)
            return 0;
        // A deletion can arrive after a repair has begun, and yet have an earlier version. The cutoff is at least the
        // grace before the repair, so a short grace gets a short margin.
        var margin = Math.Clamp((mark.RepairedAt - mark.Cutoff.Milliseconds) / 10, 0, MaxMargin);
        return Math.Max(mark.RepairedAt - margin, (isOwner ? mark.Cutoff : mark.Settled).Milliseconds);
    }

    private static IEnumerable<int> OwnedBy(RingMember self, HashRing ring) =>
        RingShares.OwnedBy(self, ring, ring.Copies ?? RingCopies.All);
}
