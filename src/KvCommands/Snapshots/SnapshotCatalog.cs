using KvCommands.Snapshots.Archive;
using KvCommands.Snapshots.Stores;

namespace KvCommands.Snapshots;

/// <summary>Finds, opens and deletes the snapshots of a store.</summary>
internal sealed class SnapshotCatalog(ISnapshotStore store)
{
    private readonly SnapshotInspector _inspector = new(store);

    /// <returns>The oldest first.</returns>
    public IReadOnlyList<StoredSnapshot> List() => [.. Ids().Select(id => Find(id)).OfType<StoredSnapshot>()];

    /// <summary>Looks at each only when it is asked for.</summary>
    public IEnumerable<StoredSnapshot> NewestFirst() =>
        IdsIfAny().Reverse().Select(id => Find(id)).OfType<StoredSnapshot>();

    /// <summary>Reads no manifest, so an unreadable one does not hold it up.</summary>
    public IReadOnlyList<StoredSnapshot> ListUnfinished() =>
    [
        .. IdsIfAny().Select(id => Find(id, skipFinished: true)).OfType<StoredSnapshot>()
            .Where(snapshot => snapshot.Status == SnapshotStatus.Unfinished),
    ];

    /// <returns>Null if there is no such snapshot.</returns>
    public StoredSnapshot? Find(string id, bool skipFinished = false) =>
        _inspector.Inspect(id, skipFinished) is { } found && !(store.MayApplyLate && found.IsDiscarded) ? found : null;

    /// <exception cref="CommandFailure">There is no such snapshot.</exception>
    public StoredSnapshot Get(string id) => Find(id) ?? throw Unusable($"{store.Name} holds no snapshot {id}.");

    /// <param name="id">Null for all.</param>
    /// <exception cref="CommandFailure">There is no such snapshot.</exception>
    public IReadOnlyList<StoredSnapshot> Candidates(string? id) => id is null ? List() : [Get(id)];

    /// <param name="id">Null for the newest.</param>
    /// <exception cref="CommandFailure">There is no such snapshot.</exception>
    public StoredSnapshot Choose(string? id, Action<string> note) => id is null ? Newest(List(), note) : Get(id);

    /// <summary>The newest snapshot of each ring and prefix, for a command that only reads.</summary>
    /// <exception cref="CommandFailure">There is none.</exception>
    public List<StoredSnapshot> NewestOfEachSeries(Action<string> note) =>
        [.. SnapshotChoice.BySeries(List()).Select(series => Newest(series, note)).DistinctBy(found => found.Id)];

    /// <returns>Null if the snapshot has no point.</returns>
    public ChangeFile? NewestPointOf(StoredSnapshot snapshot) => NewestPoint(snapshot, [snapshot])?.Point;

    /// <inheritdoc cref="PointChoice.At"/>
    public (StoredSnapshot Snapshot, ChangeFile Point) PointAt(
        IReadOnlyList<StoredSnapshot> snapshots, DateTimeOffset time, string source) =>
        PointChoice.At(snapshots, time, source, TimesOf);

    /// <returns>Null if the point's file is damaged.</returns>
    public PointTimes? TimesOf(StoredSnapshot snapshot, ChangeFile point)
    {
        try
        {
            return new ChainReader(store, snapshot).TrailerOf(point).TimesOf(point);
        }
        catch (InvalidDataException)
        {
            // If this point is chosen, opening it reports the damage.
            return null;
        }
    }

    /// <param name="point">The point for which it is read, if any.</param>
    /// <exception cref="CommandFailure">It has no usable manifest.</exception>
    public SnapshotReader ReaderOf(StoredSnapshot found, ChangeFile? point = null) => found switch
    {
        { Manifest: { } manifest } when point is not null =>
            new(store, found.Id, manifest) { Remedy = () => PointChoice.WayAround(List(), found, point) },
        { Manifest: { } manifest } => new(store, found.Id, manifest),
        { Problem: { } problem } => throw Unusable(problem),
        _ => throw Unusable(
            $"{store.PathOf(found.Id, SnapshotNames.Manifest)} is missing, so the snapshot is unfinished."),
    };

    public static CommandFailure Unusable(string why) =>
        new(ExitCode.Failure, $"{why} To choose another with --id, see 'akka-kv snapshot list'.");

    /// <summary>Follows the deletion of the snapshot itself, without which its changes are mere remains.</summary>
    public void DeleteChanges(StoredSnapshot snapshot)
    {
        foreach (var file in snapshot.Changes.Stored)
            store.Delete(SnapshotNames.ChangesOf(snapshot.Id), file.Name);
    }

    /// <summary>Deletes a snapshot that cannot displace another: it is surplus, or will never get a manifest.</summary>
    public Removal Delete(string id)
    {
        var removal = DeleteContent(id, needsMark: false);
        if (_inspector.FilesOf(id).Exists(file => file.Name == SnapshotNames.Abandoned))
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
        return !_inspector.FilesOf(snapshot.Id).Exists(file => file.Name == SnapshotNames.Manifest);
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
            || manifest.Parts.ExceptBy(_inspector.FilesOf(id).Select(file => file.Name), part => part.Name).Any())
        {
            throw new IOException(
                $"The snapshot {id} was removed while it was being saved, for example by a later save that needed the "
                + "room. Save again.");
        }
    }

    /// <summary>The manifest goes first, so that what an interruption leaves does not pass for complete.</summary>
    private Removal DeleteContent(string id, bool needsMark)
    {
        var files = _inspector.FilesOf(id).Select(file => file.Name)
            .OrderBy(file => file != SnapshotNames.Manifest).ToList();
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

    private IEnumerable<string> Ids() =>
        store.Folders().Select(SnapshotNames.IdOf).OfType<string>().Distinct().Order(StringComparer.Ordinal);

    private IEnumerable<string> IdsIfAny()
    {
        try
        {
            return Ids();
        }
        catch (DirectoryNotFoundException)
        {
            // The first save creates the store.
            return [];
        }
    }

    private StoredSnapshot Newest(IReadOnlyList<StoredSnapshot> all, Action<string> note)
    {
        var last = SnapshotChoice.Newest(all, store.Name);
        var newest = NewestPoint(last, all)?.Snapshot ?? last;
        foreach (var later in all.SkipWhile(snapshot => snapshot.Id != newest.Id)
            .Where(snapshot => snapshot.Status == SnapshotStatus.Unfinished))
            note($"Skipping the later snapshot {later.Id}, which is unfinished.");
        if (all.LastOrDefault(old => SnapshotRetention.IsSharpDrop(old, newest)) is { } larger)
        {
            note($"The newest snapshot has far fewer entries than {larger.Id} ({larger.Manifest!.Entries:N0}). "
                + "If data was lost between them, name that one with --id.");
        }

        return newest;
    }

    /// <param name="last">Of the snapshots, the one with the last point.</param>
    private (StoredSnapshot Snapshot, ChangeFile Point)? NewestPoint(
        StoredSnapshot last, IEnumerable<StoredSnapshot> snapshots) => last.Changes.Points is [.., var point]
        ? PointChoice.Newest((last, point), snapshots, DateTimeOffset.MaxValue, TimesOf)
        : null;
}
