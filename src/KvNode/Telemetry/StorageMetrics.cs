using System.Diagnostics.Metrics;
using KvNode.Replica;

namespace KvNode.Telemetry;

/// <summary>Metrics of the entry table and the memtables.</summary>
internal static class StorageMetrics
{
    public static void AddTo(Meter meter, LocalReplica store, long limit)
    {
        meter.CreateObservableUpDownCounter(
            "kv.entry_table", () => store.State.Table.Size.Bytes, "By", "Size of the entry table on disk.");
        meter.CreateObservableUpDownCounter(
            "kv.memtable", () => store.State.Unflushed, "By",
            "Size of the unflushed entries, held in memory and in the journal.");
        meter.CreateObservableUpDownCounter(
            "kv.memtable.limit", () => limit, "By", "Limit on the size of unflushed entries.");
        meter.CreateObservableUpDownCounter(
            "kv.compaction.backlog", () => store.State.Table.CompactionBacklog, "{flush}",
            "Flushes that wait for a compaction.");
        meter.CreateObservableUpDownCounter(
            "kv.damaged_rows",
            () => store.Damage.Count,
            "{row}",
            "Damaged rows and unreadable key ranges in the entry table.");
        meter.CreateObservableCounter<long>(
            "kv.storage.read_errors",
            () => [Errors("damage", store.ReadErrors.Damaged), Errors("other", store.ReadErrors.Failed)],
            "{error}",
            "Lookups and scans of the storage that have failed.");
        meter.CreateObservableGauge(
            "kv.disk.free", () => store.Space.Reading.Free, "By", "Free space on the data disk.");
        meter.CreateObservableGauge(
            "kv.disk.floor", () => store.Space.Reading.Threshold.Bytes, "By",
            "Free space below which values are refused.");
        meter.CreateObservableGauge(
            "kv.disk.full", () => store.Space.Reading.Refusal is null ? 0 : 1, null, "1 while values are refused.");
    }

    private static Measurement<long> Errors(string cause, long count) =>
        new(count, new KeyValuePair<string, object?>("cause", cause));
}
