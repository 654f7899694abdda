using KvNode.Repair;
using KvNode.Restore;
using KvPlatform.Text;

namespace KvNode.Admin;

/// <summary>
/// Whoever sees a node ready may stop the next one, or replace its disk. So a node is not ready while the others hold
/// data for it, although it coordinates requests.
/// </summary>
internal static class Readiness
{
    private const string Refilling = "this node has lost its data, and is being refilled";
    private const string Arriving = "this node has joined the ring";

    /// <summary>Whether an answer of <c>/health/ready</c>, which needs no API key, tells of a transfer.</summary>
    public static bool IsFetching(string answer) =>
        Array.Exists([Refilling, Arriving, RingRestore.Merging], at => answer.Contains(at, StringComparison.Ordinal));

    /// <returns>Null when the node holds its share. Thread-safe.</returns>
    public static string? WhyIncomplete(RepairContext repair)
    {
        // Before the ring is read: a member is struck off only after the ring that tells of a loss is in use.
        if (repair.Status.Unheard is { Count: > 0 } unheard)
        {
            return "this node has a new data folder, and is waiting for "
                + $"{string.Join(", ", unheard)} to confirm whether an earlier one was lost";
        }

        var ring = repair.Ring;
        var stage = repair.StageIn(ring);
        var progress = repair.Status.Transfer is { } begun && begun.Stage == stage ? begun : null;
        // The refill may have ended since the stage was read.
        if (stage == TransferStage.Refilling && repair.Marks.Lost(ring).Length is > 0 and var lost)
            return OfRefill(lost, progress);
        if (repair.Restore.IsIncomplete(ring))
            return OfRestore(progress);
        // Only the new node: all members may gain partitions at once, and a load balancer would then have none left.
        return ring.State!.Find(repair.Self.Address) is { Status: RingStatus.Arriving } ? OfArrival(progress) : null;
    }

    private static string OfRefill(int partitions, TransferProgress? progress) =>
        $"{Refilling}: {Left(partitions, progress)}{Wait(progress)}";

    private static string OfRestore(TransferProgress? progress) => RingRestore.Merging
        + (progress?.Partitions - progress?.PartitionsDone is > 0 and var left ? $": {Left(left, progress)}" : "")
        + Wait(progress);

    private static string OfArrival(TransferProgress? progress) => $"{Arriving}, and the move is "
        + (progress?.Partitions - progress?.PartitionsDone is > 0 and var left
            ? $"catching up: {Left(left, progress)}"
            : "catching up")
        + Wait(progress);

    private static string Left(int partitions, TransferProgress? progress) =>
        $"{Display.Partitions(partitions)} left"
        + (progress?.Bytes - progress?.BytesDone is > 0 and var bytes ? $", about {Display.Bytes(bytes)}" : "")
        + (progress?.TimeLeft is { TotalSeconds: >= 1 } time ? $", {Display.Duration(time)}" : "");

    private static string Wait(TransferProgress? progress) =>
        progress?.WaitsFor is { } reason ? $"; waiting for {reason}" : "";
}
