using RocksDbSharp;

namespace KvNode.Storage.Rocks;

/// <summary>
/// Estimates the blobs that tombstones and small values have replaced. These add nothing to the blob files, and RocksDB
/// notices the garbage only in a compaction, which on a quiet node may never come.
/// </summary>
internal sealed class ReplacedBlobs(RocksDatabase database)
{
    /// <summary><c>kPersistedTier</c>: without RocksDB's own log, a lookup then skips the memtables.</summary>
    private const int OnlyFiles = 2;

    private static readonly ReadOptions Flushed = new ReadOptions().SetFillCache(false).SetReadTier(OnlyFiles);

    private readonly Lock _lock = new();
    private KeySample _written = new();

    /// <summary>Gets the key of each row that cannot be read.</summary>
    public Action<Key, Exception>? OnFailed { get; set; }

    public void OnWritten(IReadOnlyList<Entry> entries)
    {
        lock (_lock)
        {
            for (var i = 0; i < entries.Count; i++)
            {
                if (entries[i].Value.Length < RocksOptions.BlobSize)
                    _written.Add(entries[i].Key);
            }
        }
    }

    /// <summary>The bytes replaced since the last call. Call it before a flush, which hides the former rows.</summary>
    /// <exception cref="EntryTableException">One of those rows cannot be read.</exception>
    public long Take()
    {
        KeySample sample;
        lock (_lock)
        {
            sample = _written;
            _written = new KeySample();
        }

        return database.Number("rocksdb.num-blob-files") == 0 ? 0 : sample.Weight * sample.Keys.Sum(BlobSizeOf);
    }

    private long BlobSizeOf(Key key)
    {
        try
        {
            var size = database.Get(RocksFamily.Entries, key.Utf8.Span, Flushed)?.Length ?? 0;
            return size >= RocksOptions.BlobSize ? size : 0;
        }
        catch (EntryTableException e)
        {
            OnFailed?.Invoke(key, e);
            throw;
        }
    }
}
