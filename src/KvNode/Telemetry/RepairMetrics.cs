using System.Diagnostics.Metrics;
using KvNode.Replica.Partitions;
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
            "Entries written to stale replicas by read repair.");
        meter.CreateObservableCounter(
            "kv.hedges", () => extra.Hedges, "{question}", "Hedged requests, sent because a replica was slow.");
        meter.CreateObservableCounter(
            "kv.comparisons",
            () => extra.Comparisons,
            "{question}",
            "Replica requests sent after the response to the client, to detect stale replicas.");
        meter.CreateObservableCounter(
            "kv.late_requests",
            () => late.Dropped,
            "{request}",
            "Requests to this node's replicas that were dropped because their deadline had passed.");
    }
}
