using System.Diagnostics;
using System.Diagnostics.Metrics;

namespace KvNode.Telemetry;

/// <summary>
/// The standard process metrics, under the names that Prometheus client libraries use. The runtime's meter has the
/// rest.
/// </summary>
internal static class ProcessMetrics
{
    public static void AddTo(Meter meter)
    {
        using var process = Process.GetCurrentProcess();
        var started = new DateTimeOffset(process.StartTime).ToUnixTimeMilliseconds() / 1000.0;
        meter.CreateObservableCounter(
            "process.cpu", () => Environment.CpuUsage.TotalTime.TotalSeconds, "s", "Processor time of the process.");
        meter.CreateObservableUpDownCounter(
            "process.resident_memory", () => Environment.WorkingSet, "By", "Memory that the process has.");
        meter.CreateObservableGauge(
            "process.start_time", () => started, "s", "When the process was started, since the Unix epoch.");
    }
}
