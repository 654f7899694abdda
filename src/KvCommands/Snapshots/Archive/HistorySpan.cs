namespace KvCommands.Snapshots.Archive;

/// <summary>The part of one chain that a prefix's history reads. Chains overlap, and may leave gaps.</summary>
/// <param name="First">The time of its first point.</param>
/// <param name="Last">The point at which it ends.</param>
internal sealed record HistorySpan(StoredSnapshot Snapshot, DateTimeOffset First, ChangeFile Last)
{
    /// <returns>The newest first. They leave out the points behind a missing file.</returns>
    public static IEnumerable<HistorySpan> AllOf(IEnumerable<StoredSnapshot> snapshots)
    {
        var chains = snapshots
            .Select(one => (Snapshot: one, Points: one.Changes.Points.Where(one.Changes.IsLinked).ToList()))
            .Where(chain => chain.Points.Count > 0).ToList();
        for (var until = DateTimeOffset.MaxValue; chains.Count > 0;)
        {
            var (snapshot, points) = chains.MaxBy(chain => chain.Points[^1].Point);
            var last = points.Find(file => file.Point >= until) ?? points[^1];
            until = points[0].Point!.Value;
            chains.RemoveAll(chain => chain.Points[0].Point >= until);
            yield return new(snapshot, until, last);
        }
    }
}
