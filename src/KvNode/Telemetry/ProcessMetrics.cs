using System.Diagnostics;
using System.Diagnostics.Metrics;
using KvMessages.Access;
using KvNode.Logging;

namespace KvNode.Telemetry;

/// <summary>
/// The standard process metrics, under the names that Prometheus client libraries use, and that of the process's log.
/// The runtime's meter has the rest.
/// </summary>
internal static class ProcessMetrics
{
    public static void AddTo(Meter meter)
    {
        using var process = Process.GetCurrentProcess();
        var started = new DateTimeOffset(process.StartTime).ToUnixTimeMilliseconds() / 1000.0;
        meter.CreateObservableCounter(
            "process.cpu", () => Environment.CpuUsage.TotalTime.TotalSeconds, "s", "CPU time used by the process.");
        meter.CreateObservableUpDownCounter(
            "process.resident_memory", () => Environment.WorkingSet, "By", "Resident memory of the process.");
        meter.CreateObservableGauge(
            "process.start_time", () => started, "s", "Start time of the process, since the Unix epoch.");
        meter.CreateObservableCounter(
            "kv.log.dropped_lines", () => ProcessOutput.Dropped, unit: null,
            "Log lines that were not read in time or could not be written.");
        meter.CreateObservableCounter(
            "kv.audit.dropped_records", () => ProcessOutput.DroppedOf(AuditRecord.Category), unit: null,
            "Audit records among the dropped log lines.");
    }
}
