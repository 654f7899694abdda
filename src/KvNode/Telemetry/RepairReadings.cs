using KvMessages.Admin;
using KvNode.Repair;
using KvNode.Ring;

namespace KvNode.Telemetry;

/// <summary>Reads the state of this node's repairs and moves, for metrics and reports. Thread-safe.</summary>
internal static class RepairReadings
{
    public static string NameOf(TransferStage stage) => stage switch
    {
        TransferStage.Refilling => "refilling",
        TransferStage.Copying => "copying",
        TransferStage.CatchingUp => "catching-up",
        _ => "shedding",
    };

    /// <summary>Null when the members are not changing.</summary>
    public static string? StageOf(HashRing ring) =>
        ring.IsMoving ? NameOf(ring.Former is null ? TransferStage.Copying : TransferStage.CatchingUp) : null;

    /// <summary>Includes work that is due but has not begun, so a node never looks idle between two stages.</summary>
    public static TransferReport? Transfer(RepairContext repair)
    {
        if (repair.StageIn(repair.Ring) is not { } stage)
            return null;
        var now = repair.Status.Transfer is { } begun && begun.Stage == stage ? begun : new TransferProgress(stage);
        return new TransferReport(NameOf(stage), now.PartitionsDone, now.Partitions, now.BytesDone, now.Bytes)
        {
            TimeLeftMs = (long?)now.TimeLeft?.TotalMilliseconds,
            WaitsFor = now.WaitsFor,
            PartitionsLost = now.PartitionsLost > 0 ? now.PartitionsLost : null,
        };
    }

    public static AntiEntropyReport AntiEntropy(RepairContext repair)
    {
        var (status, oldest) = (repair.Status, repair.Marks.Sheet.Marks.Min(mark => mark.RepairedAt));
        return new AntiEntropyReport(status.Copied, status.Bytes, status.Purged, oldest > 0 ? oldest : null);
    }
}
