using RocksDbSharp;

namespace KvNode.Storage.Rocks;

/// <summary>
/// The compactions that a node asks for. Each may throw <see cref="EntryTableException"/>: if the database is closed or
/// has stopped, or if another one was stopped meanwhile, since RocksDB can only stop them all.
/// </summary>
internal sealed class RocksCompactions(RocksDatabase database)
{
    /// <summary>Without it, a file may be moved to the last level as it is, with its deletion markers.</summary>
    private const byte ForceOptimized = 3;

    /// <summary><c>BlobGarbageCollectionPolicy::kForce</c>.</summary>
    private const int ForceCollection = 0;

    /// <summary>How often compactions were disabled, and how often enabled again. RocksDB counts likewise.</summary>
    private long _disabled;

    private long _enabled;

    /// <summary>Rewrites the files without their deleted rows.</summary>
    /// <param name="rewritesAll">False spares the files of the last level that no newer file overlaps.</param>
    public void MergeAll(bool rewritesAll, CancellationToken stop)
    {
        database.Flush();
        Run(RocksFamily.Entries, rewritesAll, blobShare: 0, stop);
        Run(RocksFamily.Index, rewritesAll, blobShare: 0, stop);
    }

    /// <summary>Leaves one row for each key, and so finds all garbage in the blob files.</summary>
    /// <returns>False if it was stopped or may have failed.</returns>
    public bool MergeEntries(CancellationToken stop) =>
        Run(RocksFamily.Entries, rewritesAll: false, blobShare: 0, stop);

    /// <summary>Moves the live blobs of the oldest files to new ones.</summary>
    /// <returns>False if it was stopped or may have failed.</returns>
    public bool MoveOldestBlobs(long files, long allFiles, CancellationToken stop) =>
        // RocksDB rounds the number of files down.
        Run(RocksFamily.Entries, rewritesAll: true, Math.Min(1, (files + 0.5) / allFiles), stop);

    /// <summary>The C API drops the status. The log or the next write reports a failure.</summary>
    private bool Run(RocksFamily family, bool rewritesAll, double blobShare, CancellationToken stop)
    {
        if (stop.IsCancellationRequested)
            return false;
        var errors = database.Number("rocksdb.background-errors");
        var enabled = Interlocked.Read(ref _enabled);
        database.Change(handles =>
        {
            var isStopped = false;
            using (stop.Register(() => isStopped = Disable(handles)))
                Compact(handles, family, rewritesAll, blobShare);
            if (!isStopped)
                return;
            Native.Instance.rocksdb_enable_manual_compaction(handles.Db.Handle);
            Interlocked.Increment(ref _enabled);
        });
        if (stop.IsCancellationRequested)
            return false;
        return Interlocked.Read(ref _disabled) == enabled
            ? database.Number("rocksdb.background-errors") == errors
            : throw new EntryTableException($"a compaction of {database.Place} was interrupted");
    }

    private bool Disable(RocksHandles handles)
    {
        Interlocked.Increment(ref _disabled);
        Native.Instance.rocksdb_disable_manual_compaction(handles.Db.Handle);
        return true;
    }

    private static void Compact(RocksHandles handles, RocksFamily family, bool rewritesAll, double blobShare)
    {
        var options = Native.Instance.rocksdb_compactoptions_create();
        if (rewritesAll)
            Native.Instance.rocksdb_compactoptions_set_bottommost_level_compaction(options, ForceOptimized);
        if (blobShare > 0)
        {
            Native.Instance.rocksdb_compactoptions_set_blob_garbage_collection_policy(options, ForceCollection);
            Native.Instance.rocksdb_compactoptions_set_blob_garbage_collection_age_cutoff(options, blobShare);
        }

        Native.Instance.rocksdb_compact_range_cf_opt(handles.Db.Handle, handles[family].Handle, options, 0, 0, 0, 0);
        Native.Instance.rocksdb_compactoptions_destroy(options);
    }
}
