using KvCommands.Bulk.Import;
using KvCommands.Snapshots.Stores;

namespace KvCommands.Snapshots.Archive;

/// <summary>Finds what one key has been, by reading chains from their newest files to their oldest.</summary>
internal sealed class KeyHistory(ISnapshotStore store, string key, Progress progress)
{
    private long _lines;

    /// <param name="snapshots">Of one ring. Each has a manifest, and a prefix that the key has.</param>
    /// <returns>The newest state first. A key's absence is left out where it has no earlier state.</returns>
    /// <exception cref="InvalidDataException">While it is read: a file is damaged.</exception>
    public IEnumerable<KeyState> Read(IReadOnlyList<StoredSnapshot> snapshots)
    {
        progress.Begin("Reading changes");
        KeyState? newer = null;
        Change? next = null;
        foreach (var state in Observe(snapshots))
        {
            if (newer is not null && IsRepeat(next!, state.Change))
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

    /// <summary>A later expiry is no news, or the renewals of a lease would hide its holders.</summary>
    private static bool IsRepeat(Change newer, Change older) => newer.Value is null || older.Value is null
        ? newer.Value == older.Value
        : newer.Value.AsSpan().SequenceEqual(older.Value) && Differences.IsKept(older.ExpiresAt, newer.ExpiresAt);

    /// <summary>Goes through the chains' spans, and drops the states that a later span has shown too.</summary>
    private IEnumerable<KeyState> Observe(IReadOnlyList<StoredSnapshot> snapshots)
    {
        KvVersion? lowest = null;
        KeyState? last = null;
        foreach (var span in HistorySpan.AllOf(snapshots))
        {
            // A key's versions only rise, so all that is newer than such a put is in the overlap.
            var overlap = lowest;
            KeyState? deletion = null;
            foreach (var state in Observe(span))
            {
                var change = state.Change;
                if (overlap is not null && (change.Value is null || change.Version >= overlap))
                {
                    deletion = change.Value is null ? state : null;
                    if (change.Version == overlap && last!.Change.Value is not null)
                        yield return state;
                    continue;
                }

                if (deletion is not null)
                    yield return deletion;
                (overlap, deletion, lowest) = (null, null, change.Version ?? lowest);
                yield return last = state;
            }

            if (deletion is not null)
                yield return last = deletion;
        }
    }

    private IEnumerable<KeyState> Observe(HistorySpan span)
    {
        var snapshot = span.Snapshot;
        var reader = new ChainReader(store, snapshot);
        progress.Warn(reader.HoleText is { } hole ? $"Some changes are left out: {hole}" : null);
        var path = reader.PathTo(span.Last);
        var points = new Stack<ChangeFile>(path.Where(file => file.Point is not null));
        var files = span.IsStartCovered ? path.Skip(path.FindIndex(file => file.Point is not null) + 1) : path;
        var saved = span.IsStartCovered ? null : Saved(snapshot);
        foreach (var (file, trailer, changes) in reader.Read(files.Reverse(), found => found == key))
        {
            if (points.TryPeek(out var own) && own == file)
                points.Pop();
            var undoAt = points.TryPeek(out var earlier) ? earlier.Point : span.PointBefore;
            foreach (var change in Enumerable.Reverse(changes).Where(change => change.Point is null))
            {
                // The save ran beside the first changes, and may have seen any of them.
                if (points.Count == 0 && saved is not null && IsRepeat(change, saved))
                    saved = null;
                yield return new(change, undoAt);
            }

            progress.Show(_lines += trailer.Lines, share: null);
        }

        if (saved is not null)
            yield return new(saved, span.PointBefore);
    }

    private Change Saved(StoredSnapshot snapshot) =>
        new SnapshotReader(store, snapshot.Id, snapshot.Manifest!).Read(new KeySet([key]))
            .Select(Change.Of).SingleOrDefault(new Change(key, Value: null));
}

/// <param name="UndoAt">The last point before the key got this state; null if the archive has none.</param>
internal sealed record KeyState(Change Change, DateTimeOffset? UndoAt);
