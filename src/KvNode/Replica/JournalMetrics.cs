using System.Diagnostics.Metrics;
using KvMessages.Admin;

namespace KvNode.Replica;

/// <summary>Metrics of the journal and its flusher. Times are in seconds.</summary>
internal sealed class JournalMetrics(Meter meter)
{
    public Histogram<double> Flushes { get; } = Durations.Histogram(
        meter, "kv.flush.duration", "Time in which what was in memory came to the disk.");

    public Histogram<double> Commits { get; } = Durations.Histogram(
        meter, "kv.journal.sync.duration", "Time of a commit of the journal, its sync to the disk included.");

    public Counter<long> Committed { get; } = meter.CreateCounter<long>(
        "kv.journal.events", "{entry}", "Entries that the journal has committed.");
}
