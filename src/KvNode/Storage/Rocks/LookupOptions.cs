using RocksDbSharp;

namespace KvNode.Storage.Rocks;

/// <summary>
/// Lets only some lookups add their blocks to RocksDB's cache. Filters, indexes and hot entries are read often enough
/// to get in. Of data far beyond the cache, most blocks would be evicted before their second use.
/// </summary>
internal static class LookupOptions
{
    private const int FillEvery = 16;
    private const int BlockCacheTier = 1;

    private static readonly ReadOptions Filling = new();
    private static readonly ReadOptions Passing = new ReadOptions().SetFillCache(false);

    [ThreadStatic]
    private static uint _lookups;

    /// <summary>For a lookup in the memtables and the block cache alone.</summary>
    public static ReadOptions InMemory { get; } = new ReadOptions().SetReadTier(BlockCacheTier);

    /// <summary>The options for this thread's next lookup.</summary>
    public static ReadOptions Next()
    {
        // By default each thread counts its comparisons and cache hits, which nobody reads.
        if (_lookups == 0)
            Native.Instance.rocksdb_set_perf_level(PerfLevel.Disable);
        return _lookups++ % FillEvery == 0 ? Filling : Passing;
    }
}
