using System.Diagnostics.Metrics;
using KvNode.Replica;
using KvNode.Requests;

namespace KvNode.Telemetry;

/// <summary>What reads do beyond their own answer, and what nobody waits for any more.</summary>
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
