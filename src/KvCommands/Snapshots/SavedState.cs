using KvCommands.Snapshots.Archive;
using KvCommands.Snapshots.Stores;

namespace KvCommands.Snapshots;

/// <summary>
/// What a restore, a revert or a founder reads: a snapshot, with its changes up to a point if it has any. First call
/// one of the methods that verify, once. Only the keys that it was given can be read afterwards.
/// </summary>
internal sealed class SavedState(SnapshotReader snapshot, ArchivePoint? point = null) : IDisposable
{
    private readonly ChangeSorter _changes = new();

    public string SnapshotId => snapshot.Id;

    public SnapshotManifest Manifest => snapshot.Manifest;

    /// <summary>What follows <c>--id</c> on a command line that chooses it.</summary>
    public string Choice => point is null ? snapshot.Id : $"{snapshot.Id} --at {Cells.Time(point.Time)}";

    /// <summary>Differs for any two states, even for points of two followers with the same time.</summary>
    public string Name => point is null ? snapshot.Id : $"{snapshot.Id}/{point.File.Name}";

    /// <summary>None of its writes has a later time in its version.</summary>
    public DateTimeOffset LastWrite => new[] { Manifest.LastWrite(), point?.LastWrite ?? default }.Max();

    /// <summary>A sentence about the point; null for a snapshot that was not followed.</summary>
    public string? PointNote => point switch
    {
        not null => $"Using its changes up to the point {Cells.Time(point.Time)}, which holds every write that was "
            + $"acknowledged before {Cells.Time(point.CompleteUntil)}.",
        null when Manifest.Followed => "A follower has saved this snapshot, but it has no point. Using it as it was "
            + $"saved, without the writes after {Cells.Time(Manifest.StartedAt)}.",
        null => null,
    };

    /// <param name="id">Null to choose among all snapshots of the store.</param>
    /// <param name="at">Null for the newest state.</param>
    /// <exception cref="CommandFailure">There is no such state, or the choice is not clear.</exception>
    public static (StoredSnapshot Snapshot, ChangeFile? Point) Find(
        ISnapshotStore store, string? id, DateTimeOffset? at, Action<string> note)
    {
        var catalog = new SnapshotCatalog(store);
        if (at is not { } time)
        {
            var found = catalog.Choose(id, note);
            return (found, catalog.NewestPointOf(found));
        }

        var candidates = catalog.Candidates(id);
        SnapshotChoice.RequireOneSeries(candidates, store.Name);
        return catalog.PointAt(candidates, time, SnapshotText.Source(store.Name, id));
    }

    /// <exception cref="CommandFailure">The snapshot has no usable manifest.</exception>
    /// <exception cref="InvalidDataException">A file before the point is missing, or its own is damaged.</exception>
    public static SavedState Open(ISnapshotStore store, (StoredSnapshot Snapshot, ChangeFile? Point) found) => new(
        new SnapshotCatalog(store).ReaderOf(found.Snapshot, found.Point),
        found.Point is null ? null : new(new(store, found.Snapshot), found.Point));

    /// <returns>The number of entries under the prefix, or with changes, a number that is no lower.</returns>
    /// <exception cref="InvalidDataException">A file that it needs is damaged.</exception>
    public long Verify(string prefix, Progress progress)
    {
        var saved = snapshot.VerifyChecksums(prefix, progress);
        return saved + VerifyChanges(key => key.StartsWith(prefix, StringComparison.Ordinal), progress);
    }

    /// <returns>The keys that it lacks.</returns>
    /// <exception cref="InvalidDataException">A file that it needs is damaged.</exception>
    public IReadOnlyList<string> Verify(KeySet keys, Progress progress)
    {
        var missing = snapshot.FindMissing(keys, progress);
        VerifyChanges(keys.Contains, progress);
        var isHeld = _changes.Read().ToDictionary(change => change.Key, change => change.Value is not null);
        var wasMissing = missing.ToHashSet(StringComparer.Ordinal);
        return [.. keys.Sorted.Where(key => !isHeld.GetValueOrDefault(key, !wasMissing.Contains(key)))];
    }

    /// <summary>The snapshot's parts are checked only as they are read.</summary>
    /// <returns>The number of wanted keys whose last change is a value.</returns>
    public long VerifyChanges(Func<string, bool> isWanted, Action<ChainProgress> report)
    {
        point?.AddTo(_changes, isWanted, report);
        return _changes.Read().LongCount(change => change.Value is not null);
    }

    /// <inheritdoc cref="SnapshotReader.Read(string)"/>
    public IEnumerable<Item> Read(string prefix) => WithChanges(snapshot.Read(prefix));

    /// <inheritdoc cref="SnapshotReader.Read(KeySet)"/>
    public IEnumerable<Item> Read(KeySet keys) => WithChanges(snapshot.Read(keys));

    /// <inheritdoc cref="SnapshotReader.ReadAhead"/>
    public IEnumerable<Item> ReadAhead() => WithChanges(snapshot.ReadAhead());

    public void Dispose() => _changes.Dispose();

    private long VerifyChanges(Func<string, bool> isWanted, Progress progress)
    {
        progress.Begin("Reading changes");
        return VerifyChanges(isWanted, step => progress.Show(step.Lines, (double)step.Files / step.AllFiles));
    }

    private IEnumerable<Item> WithChanges(IEnumerable<Item> saved) => point is null
        ? saved
        : ChangeSorter.Merge([saved.Select(Change.Of), _changes.Read()]).Where(change => change.Value is not null)
            .Select((change, index) =>
                new Item(new(index + 1L), change.Key, change.Value!, change.ExpiresAt) { HasValue = true });
}
