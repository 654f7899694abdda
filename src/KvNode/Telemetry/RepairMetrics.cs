using System.Diagnostics.Metrics;
using KvNode.Replica;
using KvNode.Requests;

namespace KvNode.Telemetry;

/// <summary>Counts read repairs, hedges, comparisons, and requests dropped for being late.</summary>
internal static class RepairMetrics
{
    public static void AddTo(Meter meter, ExtraAsks extra, LateRequests late)
    {
        meter.CreateObservableCounter(
            "kv.read_repairs",
            () => extra.WriteBacks,
            "{entry}",
            "Entries that reads gave to replicas which lacked them.");
        meter.CreateObservableCounter(
            "kv.hedges", () => extra.Hedges, "{question}", "Replicas that were asked since another one was slow.");
        meter.CreateObservableCounter(
            "kv.comparisons",
            () => extra.Comparisons,
            "{question}",
            "Replicas that were asked after the client had its answer, to find stale ones.");
        meter.CreateObservableCounter(
            "kv.late_requests",
            () => late.Dropped,
            "{request}",
            "Questions to this node's replicas that were dropped, since nobody waited any more.");
    }
}
