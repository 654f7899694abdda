using System.Diagnostics.Metrics;
using KvNode.Hints;

namespace KvNode.Telemetry;

/// <summary>Metrics of hinted handoff.</summary>
internal static class HintMetrics
{
    private static readonly (HintOutcome Outcome, string Reason)[] Drops =
    [
        (HintOutcome.TooOld, "too_old"),
        (HintOutcome.LogFull, "log_full"),
        (HintOutcome.DiskSlow, "disk_slow"),
        (HintOutcome.DiskFailed, "disk_failed"),
        (HintOutcome.Damaged, "damaged"),
        (HintOutcome.Moved, "moved"),
    ];

    public static void AddTo(Meter meter, HintCounters hints, TimeProvider time)
    {
        meter.CreateObservableCounter("kv.hints.stored", () => hints.Stored, "{hint}", "Hints stored.");
        meter.CreateObservableCounter(
            "kv.hints.delivered", () => hints[HintOutcome.Delivered], "{hint}", "Hints delivered to their target.");
        meter.CreateObservableCounter(
            "kv.hints.dropped",
            () => Drops.Select(drop => new Measurement<long>(
                hints[drop.Outcome], new KeyValuePair<string, object?>("reason", drop.Reason))),
            "{hint}",
            "Hints dropped, by reason; read repair and anti-entropy have to deliver these writes.");
        meter.CreateObservableUpDownCounter(
            "kv.hints.pending",
            () => Pending(hints, backlog => backlog.Count),
            "{hint}",
            "Hints awaiting delivery, by peer.");
        meter.CreateObservableUpDownCounter(
            "kv.hints.pending.bytes",
            () => Pending(hints, backlog => backlog.Bytes),
            "By",
            "Disk space used by pending hints, by peer.");
        meter.CreateObservableGauge(
            "kv.hints.oldest.age", () => OldestAge(hints, time), "s",
            "Upper bound on the age of pending hints; 0 if none.");
    }

    private static IEnumerable<Measurement<long>> Pending(HintCounters hints, Func<HintBacklog, long> value) =>
        hints.Pending.Select(pending => new Measurement<long>(
            value(pending.Value), new KeyValuePair<string, object?>("peer", pending.Key)));

    private static double OldestAge(HintCounters hints, TimeProvider time)
    {
        var now = time.GetUtcNow().ToUnixTimeMilliseconds();
        return hints.Pending.Values.Select(backlog => Math.Max(0, now - (backlog.OldestAt ?? now)) / 1000.0)
            .DefaultIfEmpty().Max();
    }
}
