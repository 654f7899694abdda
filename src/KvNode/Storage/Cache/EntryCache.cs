using KvNode.Storage.State;

namespace KvNode.Storage.Cache;

/// <summary>
/// Small entries that were recently written or read. They are kept as bytes, which take a fraction of the memory of
/// objects and give the garbage collector nothing to do. Of many more values, of any size, it keeps the version. Safe
/// to use from all threads.
/// </summary>
/// <remarks>
/// The cache never holds an entry or a version that the table has replaced, so no lookup can go back. A commit removes
/// its keys before it changes the table, and until it has put its entries, their shards keep nothing that was read.
/// </remarks>
internal sealed class EntryCache
{
    /// <summary>In bytes. Larger entries cost more to send than to look up.</summary>
    internal const int Largest = 4096;

    private const int MaxShards = 64;
    private const int SmallestShard = 16 * Largest;

    private readonly CacheShard[] _shards;

    /// <summary>The keys of the commit that is being put. Kept between commits to spare allocations.</summary>
    private readonly HashSet<Key> _committed = [];

    /// <param name="limit">Bytes of memory for the entries and their index.</param>
    /// <param name="versions">Bytes of memory for versions; 0 = none are kept.</param>
    public EntryCache(long limit, long versions = 0)
    {
        var count = (int)Math.Clamp(limit / SmallestShard, 1, MaxShards);
        _shards = [.. Enumerable.Range(0, count).Select(_ => new CacheShard(
            (int)(limit / count), versions > 0 ? new VersionTable((int)(versions / count)) : null))];
    }

    /// <returns>Null if the settings turn it off.</returns>
    public static EntryCache? Of(StorageSettings settings) =>
        settings.EntryCache > 0 ? new EntryCache(settings.EntryCache, settings.VersionCache) : null;

    /// <inheritdoc cref="IEntryState.CachedVersion"/>
    public Version VersionOf(Key key) => ShardOf(key).VersionOf(key);

    /// <param name="seen">For <see cref="Keep"/>, if the entry has to be read from the table.</param>
    public Entry? Find(Key key, out long seen) => ShardOf(key).Find(key, out seen);

    /// <summary>
    /// Takes an entry that was read after <see cref="Find"/>, unless a newer one may have been written meanwhile.
    /// </summary>
    public void Keep(Entry read, long seen) => ShardOf(read.Key).Keep(read, seen);

    /// <summary>The entry is the newest one of its key from now on. A purge removes the key.</summary>
    public void Put(Entry written) => ShardOf(written.Key).Put(written);

    /// <summary>
    /// Must precede the change of the table. If that change fails, no <see cref="EndCommit"/> follows, and the keys'
    /// shards keep nothing that was read until a later commit.
    /// </summary>
    public void BeginCommit(IReadOnlyList<Entry> entries)
    {
        for (var i = 0; i < entries.Count; i++)
        {
            var key = entries[i].Key;
            ShardOf(key).BeginWrite(key);
        }
    }

    /// <summary>
    /// Puts the last entry of each key, once the table has the whole commit. Reads may already have found that entry
    /// there, so an earlier one must not be cached even for a moment. Called by one thread at a time.
    /// </summary>
    public void EndCommit(IReadOnlyList<Entry> entries)
    {
        for (var i = entries.Count - 1; i >= 0; i--)
        {
            if (_committed.Add(entries[i].Key))
                Put(entries[i]);
        }

        _committed.Clear();
    }

    /// <summary>The top bits of the hash choose the key's nodes, and the low half its place in a shard.</summary>
    private CacheShard ShardOf(Key key) => _shards[(ushort)(key.Hash >> 32) % _shards.Length];
}
