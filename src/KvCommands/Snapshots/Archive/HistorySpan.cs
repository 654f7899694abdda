namespace KvCommands.Snapshots.Archive;

/// <summary>The part of one chain that a history reads. Chains overlap, and may have gaps between them.</summary>
/// <param name="Last">The point at which it ends.</param>
/// <param name="IsStartCovered">An earlier chain reaches this one's first point, and tells of its save.</param>
/// <param name="PointBefore">The last point before the snapshot; null if there is none.</param>
internal sealed record HistorySpan(
    StoredSnapshot Snapshot, ChangeFile Last, bool IsStartCovered, DateTimeOffset? PointBefore)
{
    /// <param name="snapshots">Each has a manifest.</param>
    /// <returns>The newest first. They leave out the points behind a missing file.</returns>
    public static IEnumerable<HistorySpan> AllOf(IEnumerable<StoredSnapshot> snapshots)
    {
        var chains = snapshots.Select(snapshot => (Snapshot: snapshot, Points: LinkedPointsOf(snapshot)))
            .Where(chain => chain.Points.Count > 0).ToList();
        for (var until = DateTimeOffset.MaxValue; chains.Count > 0;)
        {
            var (snapshot, points) = chains.MaxBy(chain => chain.Points[^1].Point);
            var last = points.Find(file => file.Point >= until) ?? points[^1];
            until = points[0].Point!.Value;
            chains.RemoveAll(chain => chain.Points[0].Point >= until);
            var earlier = chains.SelectMany(chain => chain.Points).Select(file => file.Point).ToList();
            var start = snapshot.Manifest!.StartedAt;
            yield return new(snapshot, last, earlier.Max() >= until, earlier.Where(time => time <= start).Max());
        }
    }

    private static List<ChangeFile> LinkedPointsOf(StoredSnapshot snapshot) =>
        [.. snapshot.Changes.Points.Where(snapshot.Changes.IsLinked)];
}
