using System.Diagnostics.Metrics;
using KvNode.Repair;

namespace KvNode.Telemetry;

/// <summary>What repairs, refills and moves have done, and how long ago all partitions were repaired.</summary>
internal static class AntiEntropyMetrics
{
    public static void AddTo(Meter meter, RepairContext repair)
    {
        var status = repair.Status;
        meter.CreateObservableCounter(
            "kv.repair.copied_entries", () => status.Copied, "{entry}",
            "Entries that this node's repairs, refills and moves have copied.");
        meter.CreateObservableCounter(
            "kv.repair.copied", () => status.Bytes, "By", "The keys and values of the entries that were copied.");
        meter.CreateObservableCounter(
            "kv.repair.purged_rows", () => status.Purged, "{row}",
            "Old tombstones, deleted values and shed copies that were removed.");
        meter.CreateObservableGauge(
            "kv.repair.oldest.age", () => OldestAge(repair), "s",
            "The longest time that a partition has gone without a complete repair; at first, since the start.");
    }

    /// <summary>It also grows on a node that was never repaired, so that one alert covers both cases.</summary>
    private static double OldestAge(RepairContext repair)
    {
        var since = RepairReadings.AntiEntropy(repair).RepairedAt
            ?? repair.Node.Status.StartedAt.ToUnixTimeMilliseconds();
        return Math.Max(0, repair.Shared.Now - since) / 1000.0;
    }
}
