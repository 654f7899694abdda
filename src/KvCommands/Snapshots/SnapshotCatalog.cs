using KvCommands.Snapshots.Stores;

namespace KvCommands.Snapshots;

/// <summary>Finds, opens and deletes the snapshots of a store.</summary>
internal sealed class SnapshotCatalog(ISnapshotStore store)
{
    /// <returns>The oldest first.</returns>
    public IReadOnlyList<StoredSnapshot> List() => [.. Ids().Select(id => Find(id)).OfType<StoredSnapshot>()];

    /// <summary>Reads no manifest, so an unreadable one does not hold it up.</summary>
    public IReadOnlyList<StoredSnapshot> ListUnfinished()
    {
        try
        {
            return
            [
                .. Ids().Select(id => Find(id, skipFinished: true)).OfType<StoredSnapshot>()
                    .Where(snapshot => snapshot.Status == SnapshotStatus.Unfinished),
            ];
        }
        catch (DirectoryNotFoundException)
        {
            // The first save creates the store.
            return [];
        }
    }

    /// <exception cref="CommandFailure">There is no such snapshot.</exception>
    public StoredSnapshot Get(string id) => Find(id) ?? throw Unusable($"{store.Name} holds no snapshot {id}.");

    /// <param name="id">Null for the newest.</param>
    /// <exception cref="CommandFailure">There is no such snapshot, or it has no usable manifest.</exception>
    public SnapshotReader Open(string? id, Action<string> note) => ReaderOf(id is null ? Newest(note) : Get(id));

    /// <summary>Like <see cref="Open"/>, but also fails if a part is missing or has the wrong size.</summary>
    public SnapshotReader OpenWhole(string? id, Action<string> note)
    {
        var found = id is null ? Newest(note) : Get(id);
        return found.Problem is { } problem ? throw Unusable(problem) : ReaderOf(found);
    }

    /// <summary>Deletes a snapshot that cannot displace another: it is surplus, or will never get a manifest.</summary>
    public Removal Delete(string id)
    {
        var removal = DeleteContent(id, needsMark: false);
        if (FilesOf(id).Exists(file => file.Name == SnapshotNames.Abandoned))
            store.Delete(id, SnapshotNames.Abandoned);
        return removal;
    }

    /// <summary>
    /// Deletes any other snapshot. Where requests may apply late, that snapshot could look complete while a deletion
    /// is on its way, so its mark comes first and stays. docs/design/clients.md has the argument.
    /// </summary>
    public Removal Discard(string id)
    {
        var removal = DeleteContent(id, needsMark: store.MayApplyLate);
        // The save may have added its manifest meanwhile, and left it because all parts were still there.
        _ = store.MayApplyLate ? DeleteContent(id, needsMark: true) : Delete(id);
        return removal;
    }

    /// <summary>
    /// Precedes the deletion of an unfinished snapshot, whose save may still run. This writes a mark and then looks for
    /// the manifest; the save writes the manifest and then, in <see cref="RequireUntouched"/>, looks for the mark. At
    /// least one sees the other, so a save never reports success, and prunes, while its parts are being deleted.
    /// </summary>
    /// <returns>False if it has been finished meanwhile. The mark stays, as another command may rely on it.</returns>
    public bool TryAbandon(StoredSnapshot snapshot)
    {
        if (!snapshot.IsMarkedAbandoned)
            TryMark(snapshot.Id);
        return !FilesOf(snapshot.Id).Exists(file => file.Name == SnapshotNames.Manifest);
    }

    /// <summary>Discards the snapshot of a save that has failed after sending its manifest.</summary>
    /// <returns>False if the snapshot stays: it may be complete, and others may have been pruned for it.</returns>
    public bool TryWithdraw(string id)
    {
        var mayGo = Find(id) switch
        {
            null or { Status: SnapshotStatus.Damaged } => true,
            { Status: SnapshotStatus.Unfinished } unfinished => TryAbandon(unfinished),
            _ => false,
        };
        if (mayGo)
            Discard(id);
        return mayGo;
    }

    /// <exception cref="IOException">Another command has begun to delete the snapshot that is being saved.</exception>
    public void RequireUntouched(string id, SnapshotManifest manifest)
    {
        // In this order: a mark that is gone again has outlasted the parts.
        if (store.Read(id, SnapshotNames.Abandoned, limit: 0) is not null
            || manifest.Parts.Select(part => part.Name).Except(FilesOf(id).Select(file => file.Name)).Any())
        {
            throw new IOException(
                $"The snapshot {id} was removed while it was being saved, for example by a later save that needed the "
                + "room. Save again.");
        }
    }

    /// <summary>Tells an outage of the whole store from the trouble of one snapshot.</summary>
    /// <exception cref="IOException">The store cannot be listed either.</exception>
    public void RequireReachable(Exception failure)
    {
        if (failure is StoreFailure { Trouble: StoreTrouble.Outage })
            store.Folders();
    }

    private static CommandFailure Unusable(string why) =>
        new(ExitCode.Failure, $"{why} To choose another with --id, see 'akka-kv snapshot list'.");

    private SnapshotReader ReaderOf(StoredSnapshot found) => found switch
    {
        { Manifest: { } manifest } => new(store, found.Id, manifest),
        { Problem: { } problem } => throw Unusable(problem),
        _ => throw Unusable(
            $"{store.PathOf(found.Id, SnapshotNames.Manifest)} is missing, so the snapshot is unfinished."),
    };

    /// <summary>The manifest goes first, so that what an interruption leaves does not pass for complete.</summary>
    private Removal DeleteContent(string id, bool needsMark)
    {
        var files = FilesOf(id).Select(file => file.Name).OrderBy(file => file != SnapshotNames.Manifest).ToList();
        var isMarkDue = !files.Remove(SnapshotNames.Abandoned) && needsMark && !TryMark(id);
        var removal = Removal.Deleted;
        foreach (var file in files)
        {
            if (store.Delete(id, file) == Removal.Hidden)
                removal = Removal.Hidden;
            isMarkDue = isMarkDue && !TryMark(id);
        }

        return removal;
    }

    private bool TryMark(string id)
    {
        try
        {
            store.Write(id, SnapshotNames.Abandoned, ArraySegment<byte>.Empty);
            return true;
        }
        catch (StoreFailure e) when (e.Trouble == StoreTrouble.Full)
        {
            // Only the deletion can make room, and a store that takes no empty file takes no manifest either.
            return false;
        }
    }

    private IEnumerable<string> Ids() => store.Folders().Where(SnapshotNames.IsId).Order(StringComparer.Ordinal);

    private List<StoredFile> FilesOf(string id) => [.. store.Files(id).Where(file => SnapshotNames.IsFile(file.Name))];

    private StoredSnapshot Newest(Action<string> note)
    {
        var all = List();
        var newest = SnapshotChoice.Newest(all, store.Name);
        foreach (var later in all.SkipWhile(snapshot => snapshot.Id != newest.Id).Skip(1))
            note($"Skipping the later snapshot {later.Id}, which is unfinished.");
        if (all.LastOrDefault(old => SnapshotRetention.IsSharpDrop(old, newest)) is { } larger)
        {
            note($"The newest snapshot has far fewer entries than {larger.Id} ({larger.Manifest!.Entries:N0}). "
                + "If data was lost between them, name that one with --id.");
        }

        return newest;
    }

    private StoredSnapshot? Find(string id, bool skipFinished = false) =>
        Inspect(id, skipFinished) is { } found && !(store.MayApplyLate && found.IsDiscarded) ? found : null;

    private StoredSnapshot? Inspect(string id, bool skipFinished)
    {
        List<StoredFile> files = [];
        try
        {
            files = FilesOf(id);
            var isFinished = files.Exists(file => file.Name == SnapshotNames.Manifest);
            if (files.Count == 0 || (isFinished && skipFinished))
                return null;
            return isFinished && ReadManifest(id) is { } manifest
                ? new(id, files, manifest, FirstFault(id, files, manifest))
                : new(id, files);
        }
        catch (FormatException e)
        {
            return new(id, files, Problem: $"{store.PathOf(id, SnapshotNames.Manifest)} {e.Message}");
        }
        catch (UnauthorizedAccessException e)
        {
            return new(id, files, Problem: $"{e.Message} Only the user who saved a snapshot can read it.");
        }
        catch (IOException e)
        {
            RequireReachable(e);
            return new(id, files, Problem: e.Message);
        }
    }

    private SnapshotManifest? ReadManifest(string id) =>
        store.Read(id, SnapshotNames.Manifest, SnapshotManifest.MaxSize) switch
        {
            null => null,
            { Size: > SnapshotManifest.MaxSize and var size } =>
                throw new FormatException($"has {size:N0} bytes; the limit is {SnapshotManifest.MaxSize:N0}."),
            var content => SnapshotManifest.Parse(content.Bytes),
        };

    private string? FirstFault(string id, List<StoredFile> files, SnapshotManifest manifest)
    {
        var byName = files.ToLookup(file => file.Name);
        var faults =
            from part in manifest.Parts
            let fault = part.FaultOfSize(byName[part.Name].FirstOrDefault()?.Size)
            where fault is not null
            select $"{store.PathOf(id, part.Name)} {fault}";
        return faults.FirstOrDefault();
    }
}
