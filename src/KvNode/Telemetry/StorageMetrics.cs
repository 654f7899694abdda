using System.Diagnostics.Metrics;
using KvNode.Replica;

namespace KvNode.Telemetry;

/// <summary>Metrics of the entry table and the memtables.</summary>
internal static class StorageMetrics
{
    public static void AddTo(Meter meter, LocalReplica store, long limit)
    {
        meter.CreateObservableUpDownCounter(
            "kv.entry_table", () => store.State.Table.Size.Bytes, "By", "The entry table on the disk.");
        meter.CreateObservableUpDownCounter(
            "kv.memtable", () => store.State.Unflushed, "By",
            "What is in memory, and in the journal, and not flushed yet.");
        meter.CreateObservableUpDownCounter(
            "kv.memtable.limit", () => limit, "By", "So much may be in memory and not flushed.");
        meter.CreateObservableUpDownCounter(
            "kv.damaged_rows",
            () => store.Damage.Count,
            "{row}",
            "Damaged rows, and ranges of keys whose rows nobody can tell, in the entry table.");
    }
}
