using KvMessages.Admin;
using KvNode.Repair;
using KvNode.Restore;

namespace KvNode.Telemetry;

/// <summary>Reads the state of this node's repairs and moves, for metrics and reports. Thread-safe.</summary>
/// <param name="startedAt">The start of the node, by its wall clock.</param>
internal sealed class RepairReadings(RepairContext repair, DateTimeOffset startedAt)
{
    public RepairStatus Status => repair.Status;

    public static string NameOf(TransferStage stage) => stage switch
    {
        TransferStage.Refilling => "refilling",
        TransferStage.Restoring => "restoring",
        TransferStage.Copying => "copying",
        TransferStage.CatchingUp => "catching-up",
        _ => "shedding",
    };

    /// <summary>Null for no stage, and for one that a later release has added.</summary>
    public static TransferStage? ParseStage(string? name) =>
        Enum.GetValues<TransferStage>().Where(stage => NameOf(stage) == name).Cast<TransferStage?>().FirstOrDefault();

    /// <summary>Null when the members are not changing.</summary>
    public static string? StageOf(HashRing ring) =>
        ring.IsMoving ? NameOf(ring.Former is null ? TransferStage.Copying : TransferStage.CatchingUp) : null;

    /// <summary>Includes work that is due but has not begun, so a node never looks idle between two stages.</summary>
    public TransferProgress? Progress()
    {
        var ring = repair.Ring;
        if (repair.Restore.LoadIn(ring.State!) == LoadState.StaleWithWrites)
            return new(TransferStage.Restoring) { WaitsFor = "an operator to move the data folder aside" };
        if (repair.StageIn(ring) is not { } stage)
            return null;
        return repair.Status.Transfer is { } begun && begun.Stage == stage ? begun : new TransferProgress(stage);
    }

    /// <inheritdoc cref="Progress"/>
    public TransferReport? Transfer()
    {
        if (Progress() is not { } now)
            return null;
        return new TransferReport(NameOf(now.Stage), now.PartitionsDone, now.Partitions, now.BytesDone, now.Bytes)
        {
            TimeLeftMs = (long?)now.TimeLeft?.TotalMilliseconds,
            WaitsFor = now.WaitsFor,
            PartitionsLost = now.PartitionsLost > 0 ? now.PartitionsLost : null,
        };
    }

    public RestoreReport? Restore()
    {
        var loss = repair.Restore.UnacceptedLoss(repair.Ring.State!);
        var copies = FormerCopies();
        return loss is null && copies is null
            ? null
            : new RestoreReport(loss?.Partitions ?? 0, loss?.Missing ?? []) { FormerCopies = copies };
    }

    public AntiEntropyReport AntiEntropy()
    {
        var status = repair.Status;
        var oldest = repair.Marks.Sheet.Marks.Min(mark => mark.RepairedAt);
        return new AntiEntropyReport(status.Copied, status.Bytes, status.Purged, oldest > 0 ? oldest : null)
        {
            UnsettledTombstones = status.UnsettledTombstones is > 0 and var unsettled ? unsettled : null,
        };
    }

    /// <summary>Only in the run that founds the ring: the operator may have meant to change the number.</summary>
    private string? FormerCopies()
    {
        var ring = repair.Ring.State!;
        var self = repair.Self.Address;
        return repair.Restore.Record?.Backup?.Share is { Copies: var former }
            && ring.Header.Copies is { Turn: 0, Wanted: var copies } && copies != former
            && RestoreRules.IsFounding(ring, self)
            && ring.Find(self)!.Incarnation >= startedAt.ToUnixTimeMilliseconds()
            ? RingCopies.TextOf(former)
            : null;
    }
}
