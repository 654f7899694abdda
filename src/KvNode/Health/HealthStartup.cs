using System.Diagnostics.Metrics;
using KvMessages.Peer;
using KvNode.Lifecycle;
using KvNode.Replica;
using KvNode.Requests;
using KvNode.Telemetry;

namespace KvNode.Health;

/// <summary>
/// Starts the probes of the node's storage, and makes readiness and metrics follow them. Read
/// <see cref="HealthMonitor"/> next, then <see cref="RingVerdict"/>.
/// </summary>
internal static class HealthStartup
{
    /// <summary>A node cannot tell these of itself.</summary>
    private const NodeFaults SeenByOthers =
        NodeFaults.Unreachable | NodeFaults.Dead | NodeFaults.CutOff | NodeFaults.FailingReplica;

    /// <param name="remindInterval">Between two log lines about the same finding.</param>
    public static OwnHealth Start(
        NodeContext node, Replication replication, RepairReadings repairs, LocalReplica store, TimeSpan remindInterval)
    {
        var own = new OwnHealth(node.Status, replication, repairs, store);
        node.Status.AddCheck(own.WhyNotReady);
        var results = new RecentResults(node, replication);
        var monitor = Props.Create(() => new HealthMonitor(node, replication, store, own, results, remindInterval));
        node.System.ActorOf(monitor, HealthMonitor.Name);
        AddMetrics(node.Meter, replication);
        return own;
    }

    private static void AddMetrics(Meter meter, Replication replication)
    {
        meter.CreateObservableGauge(
            "kv.ring.health",
            () => StatusFlags(LocalVerdict.Of(replication).Level),
            unit: null,
            "1 for the ring's verdict as this node sees it: healthy, degraded or unavailable.");
        meter.CreateObservableGauge(
            "kv.ring.partitions_without_majority",
            () => LocalVerdict.Of(replication).PartitionsWithoutMajority,
            "{partition}",
            "Partitions of which this node knows no majority of owners that read and store.");
        meter.CreateObservableGauge(
            "kv.node.fault",
            () => FaultFlags(replication),
            unit: null,
            "1 while this node has the fault.");
    }

    private static IEnumerable<Measurement<int>> FaultFlags(Replication replication)
    {
        var self = replication.Peers.Self;
        var verdict = LocalVerdict.Of(replication);
        return FaultKind.All.Where(kind => !SeenByOthers.HasFlag(kind.Flag)).Select(kind => Flag(
            "fault", kind.Code, self.Faults.HasFlag(kind.Flag) && !verdict.IsExplained(self.Member.Address, kind)));
    }

    private static IEnumerable<Measurement<int>> StatusFlags(HealthLevel verdict) =>
        Enum.GetValues<HealthLevel>().Select(level => Flag("status", RingVerdict.NameOf(level), level == verdict));

    private static Measurement<int> Flag(string label, string value, bool isSet) =>
        new(isSet ? 1 : 0, new KeyValuePair<string, object?>(label, value));
}
