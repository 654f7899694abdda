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

    /// <summary>Goes through the chains' spans, and drops the states that a later span has shown too.</summary>
    private IEnumerable<KeyState> Observe(IReadOnlyList<StoredSnapshot> snapshots)
    {
        KvVersion? lowest = null;
        KeyState? last = null;
        // Held back until a put tells whether it is in the overlap, which may take more than one span.
        KeyState? deletion = null;
        foreach (var span in HistorySpan.AllOf(store, snapshots))
        {
            // A key's versions only rise, so all that is newer than such a put is in the overlap.
            var overlap = lowest;
            foreach (var state in Observe(span))
            {
                var change = state.Change;
                if (overlap is not null && (change.Value is null || change.Version >= overlap))
                {
                    deletion = change.Value is null ? state : null;
                    if (change.Version == overlap && KeyState.IsRepeat(last!.Change, change))
                        yield return state;
                    // This chain has skipped that put, so its last point does not come before the put.
                    else if (change.Version > overlap && last!.UndoAt == span.Last.Point)
                        yield return last with { UndoAt = state.UndoAt };
                    continue;
                }

                if (deletion is not null)
                    yield return deletion;
                (overlap, deletion, lowest) = (null, null, change.Version ?? lowest);
                yield return last = state;
            }
        }

        if (deletion is not null)
            yield return deletion;
    }

    private IEnumerable<KeyState> Observe(HistorySpan span)
    {
        progress.Warn(span.HoleWarning(store));
        return new KeyTimeline(store, span, key, lines => progress.Show(_lines += lines, share: null)).Read();
    }
}
