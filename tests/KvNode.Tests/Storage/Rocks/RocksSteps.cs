using KvNode.Storage.Rocks;
using RocksDbSharp;

namespace KvNode.Tests.Storage.Rocks;

/// <summary>Counts what RocksDB's iterators do on the calling thread.</summary>
internal static class RocksSteps
{
    /// <summary>The markers of purged rows that they step over.</summary>
    public static long OverPurgedRows(Action read) => Count(PerfMetric.InternalDeleteSkippedCount, read);

    /// <summary>The rows that they leave behind.</summary>
    public static long OverRows(Action read) => Count(PerfMetric.InternalKeySkippedCount, read);

    /// <summary>The large values that they, and lookups, read from blob files.</summary>
    public static long BlobsRead(Action read) => Count(PerfMetric.BlobReadCount, read);

    private static long Count(PerfMetric metric, Action read)
    {
        // A thread's first lookup turns the counting off.
        LookupOptions.Next();
        Native.Instance.rocksdb_set_perf_level(PerfLevel.EnableCount);
        var counters = Native.Instance.rocksdb_perfcontext_create();
        Native.Instance.rocksdb_perfcontext_reset(counters);
        read();
        var count = Native.Instance.rocksdb_perfcontext_metric(counters, metric);
        Native.Instance.rocksdb_perfcontext_destroy(counters);
        return (long)count;
    }
}
