using System.Diagnostics.Metrics;
using KvMessages.Admin;

namespace KvNode.Replica.Journaling;

/// <summary>Metrics of the journal and its flusher. Times are in seconds.</summary>
internal sealed class JournalMetrics(Meter meter)
{
    public Histogram<double> Flushes { get; } = Durations.Histogram(
        meter, "kv.flush.duration", "Duration of a flush.");

    public Histogram<double> Commits { get; } = Durations.Histogram(
        meter, "kv.journal.sync.duration", "Duration of a journal commit, including the sync to disk.");

    public Counter<long> Committed { get; } = meter.CreateCounter<long>(
        "kv.journal.events", "{entry}", "Entries committed to the journal.");
}
