using Akka.Event;
using KvPlatform;

namespace KvNode.Storage.Rocks;

/// <summary>
/// Runs RocksDB's garbage collection of blob files when <see cref="BlobUsage"/> calls for it. Left on, that collection
/// would move a fixed share of all blobs in every compaction, garbage or not, so a write would cost more as data grows.
/// </summary>
internal sealed class BlobCollector(RocksDatabase database, RocksMeta meta, RocksSettings settings) : IDisposable
{
    private readonly RocksCompactions _compactions = new(database);
    private readonly CancellationTokenSource _closing = new();
    private readonly Lock _collecting = new();
    private readonly ReplacedBlobs _replaced = new(database);

    /// <summary>Guards changes of <see cref="RocksMeta.CollectedBlobs"/>, and the next field.</summary>
    private readonly Lock _counting = new();

    /// <summary>The bytes that may have been replaced since the last merge began, which it may have missed.</summary>
    private long _unmerged;

    private bool _isStarted;

    /// <exception cref="IOException">The disk cannot be measured.</exception>
    private BlobUsage Usage => new(
        database.Number("rocksdb.live-sst-files-size"), database.Number("rocksdb.live-blob-file-size"),
        database.Number("rocksdb.live-blob-file-garbage-size"), database.Number("rocksdb.num-blob-files"),
        settings.BlobFileSize, DiskSpace.Of(database.Place).Free)
    {
        WantedSlack = settings.BlobSlack,
    };

    /// <inheritdoc cref="IEntryTable.ReportOwnReadsTo"/>
    public void ReportReadsTo(Action<Key, Exception> onFailed) => _replaced.OnFailed = onFailed;

    /// <summary>Each new blob may have replaced another, which a merge that is under way would take for live.</summary>
    public void OnWritten(IReadOnlyList<Entry> entries)
    {
        _replaced.OnWritten(entries);
        for (var i = 0; i < entries.Count; i++)
        {
            if (entries[i].Value.Length < RocksOptions.BlobSize)
                continue;
            lock (_counting)
                _unmerged += entries[i].Value.Length;
        }
    }

    /// <summary>Counts deleted blobs as garbage, in the same flush as their tombstones.</summary>
    public void BeforeFlush()
    {
        try
        {
            var bytes = _replaced.Take();
            lock (_counting)
            {
                _unmerged += bytes;
                meta.SetCollectedBlobs(Math.Max(0, meta.CollectedBlobs - bytes));
            }
        }
        catch (EntryTableException e)
        {
            // A damaged value that was just replaced must not hold up the flush.
            settings.Log.Warning(StorageEvents.SpaceNotFreed, e.Message);
        }
    }

    /// <summary>Call this after a flush. It returns at once.</summary>
    public void StartIfDue()
    {
        if (!IsDue() || Interlocked.Exchange(ref _isStarted, true))
            return;
        try
        {
            BackgroundThread.Start("blobs", nice: 0, CollectInBackground);
        }
        catch (OutOfMemoryException e)
        {
            // The runtime's word for a process that is out of threads or descriptors. The next flush tries again.
            Volatile.Write(ref _isStarted, false);
            settings.Log.Warning(StorageEvents.SpaceNotFreed, e.Message);
        }
    }

    /// <summary>Merges all tables, and frees all garbage.</summary>
    /// <inheritdoc cref="RocksCompactions.MergeAll"/>
    /// <exception cref="EntryTableException">Some of it may remain.</exception>
    public void CollectAll(bool rewritesAll, CancellationToken stop)
    {
        lock (_counting)
            _unmerged = 0;
        _compactions.MergeAll(rewritesAll, stop);
        Collect(usage => usage.Garbage == 0, stop);
    }

    /// <summary>Ends a collection, which closing the database would otherwise wait for.</summary>
    public void Dispose() => _closing.Cancel();

    private bool IsDue()
    {
        try
        {
            return Usage.IsDue(meta.CollectedBlobs);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // The flush has succeeded all the same.
            settings.Log.Warning(StorageEvents.SpaceNotFreed, e.Message);
            return false;
        }
    }

    private void CollectInBackground()
    {
        try
        {
            lock (_counting)
                _unmerged = 0;
            if (_compactions.MergeEntries(_closing.Token))
                Collect(usage => usage.IsTidy, _closing.Token);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            if (!_closing.IsCancellationRequested)
                settings.Log.Warning(StorageEvents.SpaceNotFreed, e.Message);
        }
        finally
        {
            Volatile.Write(ref _isStarted, false);
        }
    }

    /// <summary>Goes through the files at most once, since writes add garbage meanwhile.</summary>
    private void Collect(Func<BlobUsage, bool> isDone, CancellationToken stop)
    {
        lock (_collecting)
        {
            var usage = Usage;
            lock (_counting)
                meta.SetCollectedBlobs(Math.Max(0, usage.Live - _unmerged));
            for (var left = usage.Files; left > 0 && !isDone(usage); usage = Usage)
            {
                var step = usage.Step();
                if (!_compactions.MoveOldestBlobs(step, usage.Files, stop))
                    return;
                left -= step;
            }
        }
    }
}
