using KvCommands.Snapshots.Stores;

namespace KvCommands.Snapshots.Archive;

/// <summary>Finds the points at which the keys under a prefix have changed, by replaying chains.</summary>
internal sealed class PrefixHistory(ISnapshotStore store, string prefix, Progress progress)
{
    /// <summary>So many keys of a point are named.</summary>
    private const int NamedKeys = 3;

    private readonly PointDifferences _differences = new();
    private DateTimeOffset? _lastPoint;
    private long _lines;

    /// <param name="snapshots">Of one ring. Each has a manifest, and covers the prefix.</param>
    /// <param name="since">Earlier points are left out; null for none.</param>
    /// <returns>The newest first. The archive's first point has nothing to differ from.</returns>
    /// <exception cref="InvalidDataException">A file is damaged.</exception>
    public List<PointSummary> Read(IReadOnlyList<StoredSnapshot> snapshots, DateTimeOffset? since)
    {
        progress.Begin("Reading changes");
        foreach (var snapshot in snapshots.Where(snapshot => !(snapshot.LastPoint < since)))
            progress.Warn(new ChainReader(store, snapshot).HoleWarning);
        var spans = new Stack<HistorySpan>();
        foreach (var span in HistorySpan.AllOf(snapshots))
        {
            spans.Push(span);
            if (span.First < since)
                break;
        }

        return [.. spans.SelectMany(Replay).Where(row => since is null || row.Point >= since).Reverse()];
    }

    private IEnumerable<PointSummary> Replay(HistorySpan span)
    {
        var snapshot = span.Snapshot;
        _differences.Clear();
        foreach (var saved in new SnapshotReader(store, snapshot.Id, snapshot.Manifest!).Read(prefix))
            _differences.Apply(Change.Of(saved));

        var reader = new ChainReader(store, snapshot);
        var images = new List<Change>();
        foreach (var (file, trailer, changes) in reader.Read(reader.PathTo(span.Last), IsWanted))
        {
            changes.FindAll(change => change.Point is null).ForEach(_differences.Apply);
            images.AddRange(changes.Where(change => change.Point is not null));
            progress.Show(_lines += trailer.Lines, share: null);
            if (file.Point is not { } point)
                continue;
            if (Mark(point, images.Where(image => image.Point == trailer.Corrections)) is { } row)
                yield return row;
            images.Clear();
        }
    }

    /// <returns>Null if the point has no row.</returns>
    private PointSummary? Mark(DateTimeOffset point, IEnumerable<Change> images)
    {
        // Chains overlap, and the earlier one has told of that time.
        if (point <= _lastPoint)
            return null;
        var changed = _differences.EndPoint(images);
        (var before, _lastPoint) = (_lastPoint, point);
        if (before is not { } undoAt || changed.Count == 0)
            return null;
        var deletes = changed.Count(key => key.IsDeleted);
        var named = changed.Select(key => key.Key).Order(SnapshotPart.KeyOrder).Take(NamedKeys);
        return new(point, changed.Count - deletes, deletes, [.. named], undoAt);
    }

    private bool IsWanted(string key) => key.StartsWith(prefix, StringComparison.Ordinal);
}

/// <summary>One row of a prefix's history: how a point differs from the one before.</summary>
/// <param name="UndoAt">The point before.</param>
/// <param name="Puts">The keys that have a new value, or a shorter life.</param>
/// <param name="Deletes">The keys that were deleted, or have expired.</param>
/// <param name="Keys">The first few of both.</param>
internal sealed record PointSummary(
    DateTimeOffset Point, int Puts, int Deletes, IReadOnlyList<string> Keys, DateTimeOffset UndoAt);
