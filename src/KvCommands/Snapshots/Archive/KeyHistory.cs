using KvCommands.Snapshots.Stores;

namespace KvCommands.Snapshots.Archive;

/// <summary>Finds what one key has been, by reading chains from their newest files to their oldest.</summary>
internal sealed class KeyHistory(ISnapshotStore store, string key, Progress progress)
{
    private readonly SnapshotCatalog _catalog = new(store);
    private long _lines;

    /// <param name="snapshots">Of one ring. Each has a manifest, and a prefix that the key has.</param>
    /// <returns>The newest state first. A key's absence is left out where it has no earlier state.</returns>
    /// <exception cref="InvalidDataException">While it is read: a file is damaged.</exception>
    public IEnumerable<KeyState> Read(IReadOnlyList<StoredSnapshot> snapshots)
    {
        progress.Begin("Reading changes");
        foreach (var snapshot in snapshots)
            progress.Warn(new ChainReader(store, snapshot).HoleWarning);
        KeyState? newer = null;
        Change? next = null;
        foreach (var state in Observe(snapshots))
        {
            if (newer is not null && KeyState.IsRepeat(next!, state.Change))
            {
                // The first sight of a state tells when it began.
                var change = newer.Change with { Version = state.Change.Version ?? newer.Change.Version };
                newer = state with { Change = change };
            }
            else
            {
                if (newer is not null)
                    yield return newer;
                newer = state;
            }

            next = state.Change;
        }

        if (newer?.Change.Value is not null)
            yield return newer;
    }

    private static IEnumerable<KeyState> NewestFirst(List<Change> states, DateTimeOffset? undoAt) =>
        Enumerable.Reverse(states).Select(change => new KeyState(change, undoAt));

    /// <summary>
    /// Chains overlap, and a delayed stream stores an old state under the present time. So before a chain's first
    /// point, it goes on at the newest point of another chain that surely holds nothing newer.
    /// </summary>
    private IEnumerable<KeyState> Observe(IReadOnlyList<StoredSnapshot> snapshots)
    {
        var unread = snapshots.ToList();
        for (var end = NewestUntil(DateTimeOffset.MaxValue, unread); end is var (snapshot, last);)
        {
            unread.Remove(snapshot);
            PointInterval? later = null;
            foreach (var interval in IntervalsUntil(snapshot, last))
            {
                foreach (var state in NewestFirst(later?.StatesAfter(interval) ?? [], interval.Point))
                    yield return state;
                later = interval;
            }

            end = NewestUntil(later!.CompleteUntil, unread);
            var previous = end is var (earlier, point)
                ? new ChainReader(store, earlier).TrailerOf(point).TimesOf(point)
                : null;
            var first = later.FirstStates(() => Saved(snapshot), snapshot.Manifest!, previous);
            foreach (var state in NewestFirst(first, previous?.File.Point))
                yield return state;
        }
    }

    private (StoredSnapshot Snapshot, ChangeFile Point)? NewestUntil(
        DateTimeOffset time, List<StoredSnapshot> snapshots)
    {
        var ends = snapshots
            .SelectMany(snapshot => snapshot.Changes.BranchEnds(time).Take(1), (snapshot, file) => (snapshot, file))
            .ToList();
        return ends.Count == 0
            ? null
            : PointChoice.Newest(ends.MaxBy(end => end.file.Point), snapshots, time, _catalog.TimesOf);
    }

    /// <returns>The newest first, and at least one.</returns>
    private IEnumerable<PointInterval> IntervalsUntil(StoredSnapshot snapshot, ChangeFile last)
    {
        var reader = new ChainReader(store, snapshot);
        PointInterval? interval = null;
        string? corrections = null;
        var files = Enumerable.Reverse(reader.PathTo(last));
        foreach (var (file, trailer, changes) in reader.Read(files, found => found == key))
        {
            // A point that was cut during the save may hold a saved value that is newer than the next changes.
            if (file.Point is { } time && (interval is null || trailer.CompleteUntil >= snapshot.Manifest!.EndedAt))
            {
                if (interval is not null)
                    yield return InOrder(interval);
                (interval, corrections) = (new(time, trailer.CompleteUntil!.Value), trailer.Corrections);
            }

            interval!.Changes.AddRange(Enumerable.Reverse(changes).Where(change => change.Point is null));
            interval.Image ??= changes.FindLast(change => change.Point == corrections);
            progress.Show(_lines += trailer.Lines, share: null);
        }

        yield return InOrder(interval!);

        static PointInterval InOrder(PointInterval read)
        {
            read.Changes.Reverse();
            return read;
        }
    }

    private Change Saved(StoredSnapshot snapshot) => new SnapshotReader(store, snapshot.Id, snapshot.Manifest!)
        .Read(new KeySet([key])).Select(Change.Of).SingleOrDefault(new Change(key, Value: null));
}
