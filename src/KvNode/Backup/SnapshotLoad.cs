using KvNode.Files;
using KvNode.Restore;
using KvNode.Storage;
using KvNode.Storage.Rocks;

namespace KvNode.Backup;

/// <summary>
/// Writes a founder's share of a snapshot into an empty data folder. The node then starts as if from a backup.
/// </summary>
internal sealed class SnapshotLoad(ISnapshot snapshot, LoadPlan plan, StorageSettings settings, CopyProgress progress)
{
    /// <summary>In entries. Few enough that a stop is noticed soon, even among the largest values.</summary>
    private const int ReportEvery = 64;

    private long _skippedUntil;

    /// <summary>The entries that were written.</summary>
    public long Loaded { get; private set; }

    /// <summary>The entries of the node's share that were skipped as expired.</summary>
    public long Expired { get; private set; }

    /// <summary>Loads everything, or removes what it has written.</summary>
    /// <exception cref="IOException">The snapshot cannot be read, a value is too large, or the data folder cannot be
    /// written or already holds data.</exception>
    /// <exception cref="InvalidDataException">The snapshot is damaged.</exception>
    /// <exception cref="OperationCanceledException">The load was cancelled.</exception>
    public void Run(string dataFolder)
    {
        using var folder = new LoadFolder(dataFolder);
        folder.Load(() =>
        {
            Fill(folder.Files);
            return AsBackup();
        });
    }

    /// <summary>Describes the load, once all of <see cref="OwnEntries"/> have been read.</summary>
    public RestoredBackup AsBackup()
    {
        var loaded = new LoadedSnapshot(snapshot.Id, plan.Version.Value) { SkippedUntil = _skippedUntil };
        return SnapshotRules.AsBackup(plan.Address, loaded, plan.Share);
    }

    private void Fill(FolderFiles files)
    {
        var rocks =
            new RocksSettings(files.State, settings.MemtableSize, settings.PageCache, CheckBelow: 0, MustExist: false)
            {
                IndexCache = settings.IndexCache,
                CompactionThreads = settings.CompactionThreads,
                CompactionNice = settings.BackgroundNice,
                Compresses = settings.Compresses,
            };
        using var state = new StateBuilder(rocks, files.Scratch);
        foreach (var entry in OwnEntries())
            state.Add(entry);
        state.Finish(indexed => progress.ReportStep("Indexing", indexed, Loaded));
    }

    /// <summary>The entries of the founder's share that have not expired. Enumerate them once.</summary>
    public IEnumerable<Entry> OwnEntries()
    {
        var isOwned = new bool[Key.Partitions];
        foreach (var partition in plan.Share.Partitions)
            isOwned[partition] = true;
        snapshot.Prepare((done, total) => progress.ReportStep("Reading the changes of", done, total, "files"));
        var read = 0L;
        foreach (var (text, value, expiresAt) in snapshot.Read())
        {
            if (read++ % ReportEvery == 0)
                progress.ReportStep("Loading", read, snapshot.Entries);
            var isExpired = expiresAt <= plan.ExpiredUntil;
            // Every founder checks every value, so that none of them starts without the others.
            if (value.Length > plan.MaxValueSize && !isExpired)
                throw TooLarge(text, value.Length);
            var key = Key.Of(text);
            if (!isOwned[key.Partition])
                continue;
            if (isExpired)
            {
                Expired++;
                _skippedUntil = Math.Max(_skippedUntil, expiresAt!.Value);
                continue;
            }

            Loaded++;
            yield return Entry.Put(key, plan.Version, value, expiresAt);
        }
    }

    private IOException TooLarge(string key, int size) => new(
        $"the value of '{key}' in the snapshot {snapshot.Id} has {size} bytes, but this node takes at most "
        + $"{plan.MaxValueSize}. Raise kv.http.max-value-size on all nodes, and give them enough memory for it");
}

/// <summary>What a founder takes from its snapshot.</summary>
/// <param name="Address">The founder's, in canonical form.</param>
/// <param name="Version">See <see cref="SnapshotRules.VersionOf"/>.</param>
/// <param name="ExpiredUntil">An entry that expires by then is skipped. In Unix milliseconds.</param>
/// <param name="MaxValueSize">In bytes.</param>
internal sealed record LoadPlan(
    string Address, BackupShare Share, Version Version, long ExpiredUntil, int MaxValueSize);
