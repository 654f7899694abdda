using KvCommands.Snapshots.Stores;

namespace KvCommands.Snapshots.Archive;

/// <summary>Reads the states of one key in one span, each with the last point that does not hold it yet.</summary>
/// <param name="onLines">Is told the number of lines of each file that is read.</param>
internal sealed class KeyTimeline(ISnapshotStore store, HistorySpan span, string key, Action<long> onLines)
{
    private Change? _saved;

    private Change Saved => _saved ??= new SnapshotReader(store, span.Snapshot.Id, span.Snapshot.Manifest!)
        .Read(new KeySet([key])).Select(Change.Of).SingleOrDefault(new Change(key, Value: null));

    /// <returns>The newest first. A state may be repeated.</returns>
    /// <exception cref="InvalidDataException">While it is read: a file is damaged.</exception>
    public IEnumerable<KeyState> Read()
    {
        // The last point may hide changes, which then belong to no point of this span.
        var later = new PointInterval(span.Last, span.Last.Point);
        using var intervals = Intervals().GetEnumerator();
        for (var current = Next(); current is not null;)
        {
            var earlier = Next();
            if (later.UndoAt != current.Point.Point)
            {
                foreach (var state in StatesOf(later.Changes, later.UndoAt))
                    yield return state;
                later = new(current.Point, current.Point.Point);
            }

            var reported = current.Changes.LastOrDefault();
            current.EndAtImage(later.Changes, () => (earlier?.Outcome ?? Saved).Value is null);
            foreach (var state in StatesOf(later.Changes, later.UndoAt))
                yield return state;
            if (earlier is null)
            {
                foreach (var state in FirstStates(current, reported))
                    yield return state;
            }

            (later, current) = (current, earlier);
        }

        PointInterval? Next() => intervals.MoveNext() ? intervals.Current : null;
    }

    private static IEnumerable<KeyState> StatesOf(IEnumerable<Change> changes, DateTimeOffset? undoAt) =>
        changes.Reverse().Select(change => new KeyState(change, undoAt));

    /// <param name="first">The interval of the snapshot's save.</param>
    /// <param name="reported">The last change that the stream has reported in that interval.</param>
    private IEnumerable<KeyState> FirstStates(PointInterval first, Change? reported)
    {
        // The earlier chain tells of the save, but may end before the writes that only the image has put here.
        if (span.CoveredUntil is { } covered && (span.EarlierCompleteUntil >= span.First || reported is null))
        {
            var last = first.Changes.FindLastIndex(change => ReferenceEquals(change, reported));
            var isAhead = first.Image is not null && (reported is null || last >= 0);
            // That chain corrects the oldest state's point if it has gone past it. The others need one that is sure.
            return isAhead && first.Changes[(last + 1)..] is [var oldest, .. var newer]
                ? StatesOf(newer, first.UndoAt).Append(new(oldest, covered))
                : [];
        }

        // The save ran beside the first changes, and may have seen any of them.
        // An earlier chain that ran beside it too may end with a later state, and the saved one has no version to tell.
        var isTold = span.EarlierCompleteUntil >= span.Snapshot.Manifest!.StartedAt
            || first.Changes.Exists(change => span.IsSaveOverlapped || KeyState.IsRepeat(change, Saved));
        return StatesOf(isTold ? first.Changes : [Saved, .. first.Changes], first.UndoAt);
    }

    /// <returns>The newest first: those in which the key occurs, and the span's first in any case.</returns>
    private IEnumerable<PointInterval> Intervals()
    {
        var reader = new ChainReader(store, span.Snapshot);
        var path = reader.PathTo(span.Last);
        var points = new Stack<ChangeFile>(path.Where(file => file.Point is not null));
        PointInterval? interval = null;
        string? corrections = null;
        foreach (var (file, trailer, changes) in reader.Read(Enumerable.Reverse(path), found => found == key))
        {
            if (file.Point is not null)
            {
                if (interval?.Outcome is not null)
                    yield return InOrder(interval);
                points.Pop();
                interval = new(file, points.TryPeek(out var earlier) ? earlier.Point : span.PointBefore)
                {
                    CompleteUntil = trailer.CompleteUntil,
                };
                corrections = trailer.Corrections;
            }

            interval!.Changes.AddRange(Enumerable.Reverse(changes).Where(change => change.Point is null));
            interval.Image ??= changes.FindLast(change => change.Point == corrections);
            onLines(trailer.Lines);
        }

        yield return InOrder(interval!);

        static PointInterval InOrder(PointInterval read)
        {
            read.Changes.Reverse();
            return read;
        }
    }
}
