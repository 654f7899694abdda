using KvMessages.Admin;
using KvMessages.Peer;
using KvNode.Repair;
using KvNode.Restore;
using KvNode.Telemetry;
using KvPlatform.Text;

namespace KvNode.Health;

/// <summary>One thing that is wrong with a node.</summary>
/// <param name="Detail">What was observed; null if only the kind is known.</param>
internal sealed record Fault(FaultKind Kind, string? Detail = null)
{
    /// <summary>Of a peer that has announced these bits.</summary>
    public static IEnumerable<Fault> In(NodeFaults flags) => flags == NodeFaults.None
        ? []
        : FaultKind.All.Where(kind => flags.HasFlag(kind.Flag)).Select(kind => new Fault(kind));

    /// <summary>Also of older releases, which report no faults of their storage.</summary>
    public static IEnumerable<Fault> In(NodeReport report) => In(
        report.Address, (report.State, report.Reason), report.Storage.Faults ?? [], report.Storage.DamagedRows,
        report.Transfer, report.Restore);

    /// <summary>From the parts of a <see cref="NodeReport"/> that tell of faults.</summary>
    public static IEnumerable<Fault> In(
        string node, (string State, string? Reason) condition, IReadOnlyList<StorageFault> storage, long damagedRows,
        TransferReport? transfer, RestoreReport? restore)
    {
        var isReady = condition.State == "ready";
        List<Fault> faults = [.. storage.Select(Of), .. OfTransfer(node, transfer, isReady)];
        // All but two of these make a node not ready, and say more than that.
        var isExplained = faults.Exists(one => one.Kind != FaultKind.DiskFull && one.Kind != FaultKind.SlowStorage);
        if (restore is { PartitionsLost: > 0 })
            faults.Add(new(FaultKind.DataLoss, $"{new RestoreLoss(restore.PartitionsLost, restore.MissingBackups)}"));
        if (damagedRows > 0)
            faults.Add(new(FaultKind.Damaged));
        if (condition.State is "starting" or "stopping")
            faults.Add(new(condition.State == "starting" ? FaultKind.Starting : FaultKind.Stopping));
        else if (!isReady && !isExplained)
            faults.Add(new(FaultKind.NotReady, condition.Reason));
        return faults;
    }

    public string Describe(string node) => $"{node} {Kind.OfOne}" + (Detail is null ? "" : $" ({Detail})");

    /// <summary>A kind that a later release has added is taken for one that keeps the node from storing.</summary>
    private static Fault Of(StorageFault fault) =>
        new(FaultKind.All.FirstOrDefault(kind => kind.Code == fault.Code) ?? FaultKind.CannotWrite, fault.Detail);

    private static IEnumerable<Fault> OfTransfer(string node, TransferReport? transfer, bool isReady)
    {
        if (transfer?.Stage == RepairReadings.NameOf(TransferStage.Refilling))
            yield return new(FaultKind.Refilling);
        // A node whose own backup suffices is ready, and serves while it merges.
        if (transfer?.Stage == RepairReadings.NameOf(TransferStage.Restoring) && !isReady)
            yield return new(FaultKind.Restoring);
        if (transfer?.PartitionsLost is { } lost)
        {
            yield return new(
                FaultKind.DataLoss,
                $"{node} cannot refill {Display.Partitions(lost)}: a majority of the copies is lost");
        }
    }
}
