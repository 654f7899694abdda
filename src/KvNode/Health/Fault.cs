using KvMessages.Peer;
using KvNode.Lifecycle;
using KvNode.Repair;
using KvNode.Restore;
using KvPlatform.Text;

namespace KvNode.Health;

/// <summary>One thing that is wrong with a node.</summary>
/// <param name="Detail">What was observed; null if only the kind is known.</param>
internal sealed record Fault(FaultKind Kind, string? Detail = null)
{
    /// <summary>The faults of a peer that has announced these bits.</summary>
    public static IEnumerable<Fault> In(NodeFaults flags) => flags == NodeFaults.None
        ? []
        : FaultKind.All.Where(kind => flags.HasFlag(kind.Flag)).Select(kind => new Fault(kind));

    public static IEnumerable<Fault> In(NodeCondition node)
    {
        List<Fault> faults = [.. node.StorageFaults, .. OfTransfer(node)];
        // Most of these make a node not ready, and say more than that.
        var isExplained = faults.Exists(one => !one.Kind.LeavesReady);
        if (node.Restore is { PartitionsLost: > 0 } restore)
            faults.Add(new(FaultKind.DataLoss, $"{new RestoreLoss(restore.PartitionsLost, restore.MissingBackups)}"));
        if (node.DamagedRows > 0)
            faults.Add(new(FaultKind.Damaged));
        if (!node.IsRunning)
            faults.Add(new(node.State == NodeState.Starting ? FaultKind.Starting : FaultKind.Stopping));
        else if (node.State == NodeState.NotReady && !isExplained)
            faults.Add(new(FaultKind.NotReady, node.Reason));
        return faults;
    }

    public string Describe(string node) => $"{node} {Kind.OfOne}" + (Detail is null ? "" : $" ({Detail})");

    private static IEnumerable<Fault> OfTransfer(NodeCondition node)
    {
        if (node.Stage == TransferStage.Refilling)
            yield return new(FaultKind.Refilling);
        // A node whose own backup suffices is ready, and serves while it merges.
        if (node.Stage == TransferStage.Restoring && node.State != NodeState.Ready)
            yield return new(FaultKind.Restoring, node.Reason);
        if (node.PartitionsLost is { } lost)
        {
            yield return new(
                FaultKind.DataLoss,
                $"{node.Address} cannot refill {Display.Partitions(lost)}: a majority of the copies is lost");
        }
    }
}
