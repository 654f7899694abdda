using System.Diagnostics.Metrics;
using KvNode.Lifecycle;

namespace KvNode.Telemetry;

/// <summary>The budgets for bytes in flight.</summary>
internal static class MemoryMetrics
{
    public static void AddTo(NodeContext node)
    {
        node.Meter.CreateObservableUpDownCounter(
            "kv.memory.in_flight", () => Read(budget => budget.Used), "By", "Memory charged to requests in flight.");
        node.Meter.CreateObservableGauge(
            "kv.memory.limit", () => Read(budget => budget.Limit), "By", "Memory allowed for requests in flight.");
        node.Meter.CreateObservableCounter(
            "kv.memory.refused", () => Read(budget => budget.Refusals), "{request}",
            "Requests refused for lack of memory.");

        IEnumerable<Measurement<long>> Read(Func<MemoryBudget, long> value) =>
        [
            new(value(node.ClientMemory), new KeyValuePair<string, object?>("budget", "clients")),
            new(value(node.PeerMemory), new KeyValuePair<string, object?>("budget", "peers")),
        ];
    }
}
