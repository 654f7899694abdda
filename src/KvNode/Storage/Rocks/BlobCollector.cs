using Akka.Event;

namespace KvNode.Storage.Rocks;

/// <summary>
/// Runs RocksDB's garbage collection of blob files when <see cref="BlobUsage"/> calls for it. Left on, that collection
/// would move a fixed share of all blobs in every compaction, garbage or not, so a write would cost more as data grows.
/// </summary>
internal sealed class BlobCollector(
    RocksDatabase database, RocksCompactions compactions, RocksMeta meta, RocksSettings settings) : IDisposable
{
    private readonly CancellationTokenSource _closing = new();
    private readonly Lock _collecting = new();
    private bool _isStarted;

    public BlobUsage Usage => new(
        database.Number("rocksdb.live-sst-files-size"), database.Number("rocksdb.live-blob-file-size"),
        database.Number("rocksdb.live-blob-file-garbage-size"), database.Number("rocksdb.num-blob-files"),
        settings.BlobFileSize);

    /// <summary>Call this after a flush. It returns at once.</summary>
    public void StartIfDue()
    {
        if (!Usage.IsDue(meta.CollectedBlobs) || Interlocked.Exchange(ref _isStarted, true))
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

    /// <summary>Frees all garbage that compactions have found so far.</summary>
    /// <exception cref="EntryTableException">Some of it may remain.</exception>
    public void CollectAll(CancellationToken stop) => Collect(usage => usage.Garbage == 0, stop);

    /// <summary>Ends a collection, which closing the database would otherwise wait for.</summary>
    public void Dispose() => _closing.Cancel();

    private void CollectInBackground()
    {
        try
        {
            if (compactions.MergeEntries(_closing.Token))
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
            meta.SetCollectedBlobs(usage.Live);
            for (var left = usage.Files; left > 0 && !isDone(usage); usage = Usage)
            {
                var step = usage.Step(new DriveInfo(Path.GetFullPath(database.Place)).AvailableFreeSpace);
                if (!compactions.MoveOldestBlobs(step, usage.Files, stop))
                    return;
                left -= step;
            }
        }
    }
}
