using KvCommands.Snapshots.Stores;

namespace KvCommands.Snapshots.Archive;

/// <summary>The part of one chain that a history reads. Chains overlap, and may have gaps between them.</summary>
/// <param name="Last">The point at which it ends.</param>
/// <param name="CoveredUntil">
/// The end of the earlier span, if that reaches this one's first point, and so tells of its save; otherwise null.
/// </param>
/// <param name="PointBefore">The last point before the snapshot; null if there is none.</param>
internal sealed record HistorySpan(
    StoredSnapshot Snapshot, ChangeFile Last, DateTimeOffset? CoveredUntil, DateTimeOffset? PointBefore)
{
    /// <summary>Whether an earlier chain has a point after this one's save began.</summary>
    public bool IsSaveOverlapped { get; private init; }

    /// <summary>
    /// The earlier span has all writes from before this time; null if there is none. The time of its last point does
    /// not tell, since a delayed stream stores an old state under the present time.
    /// </summary>
    public DateTimeOffset? EarlierCompleteUntil { get; private init; }

    /// <summary>The time of its first point.</summary>
    public DateTimeOffset First => Snapshot.Changes.Points.First(Snapshot.Changes.IsLinked).Point!.Value;

    /// <param name="snapshots">Each has a manifest.</param>
    /// <returns>The newest first. They leave out the points behind a missing file.</returns>
    public static IEnumerable<HistorySpan> AllOf(ISnapshotStore store, IEnumerable<StoredSnapshot> snapshots)
    {
        var catalog = new SnapshotCatalog(store);
        var chains = snapshots.Select(snapshot => (Snapshot: snapshot, Points: LinkedPointsOf(snapshot)))
            .Where(chain => chain.Points.Count > 0).ToList();
        for (var until = DateTimeOffset.MaxValue; chains.Count > 0;)
        {
            var (snapshot, points) = Latest();
            var last = EndOf(points, until);
            until = points[0].Point!.Value;
            chains.RemoveAll(chain => chain.Points[0].Point >= until);
            var earlier = chains.SelectMany(chain => chain.Points).Select(file => file.Point).ToList();
            var start = snapshot.Manifest!.StartedAt;
            var end = chains.Count > 0 ? EndOf(Latest().Points, until) : null;
            var covered = end?.Point >= until ? end.Point : null;
            yield return new(snapshot, last, covered, earlier.Where(time => time <= start).Max())
            {
                IsSaveOverlapped = earlier.Max() > start,
                EarlierCompleteUntil = end is null ? null : catalog.TimesOf(Latest().Snapshot, end)?.CompleteUntil,
            };
        }

        (StoredSnapshot Snapshot, List<ChangeFile> Points) Latest() =>
            chains.MaxBy(chain => chain.Points[^1].Point);
    }

    /// <returns>Null unless a file of its chain is missing.</returns>
    public string? HoleWarning(ISnapshotStore store) =>
        new ChainReader(store, Snapshot).HoleText is { } hole ? $"Some changes are left out: {hole}" : null;

    private static ChangeFile EndOf(List<ChangeFile> points, DateTimeOffset until) =>
        points.Find(file => file.Point >= until) ?? points[^1];

    private static List<ChangeFile> LinkedPointsOf(StoredSnapshot snapshot) =>
        [.. snapshot.Changes.Points.Where(snapshot.Changes.IsLinked)];
}
