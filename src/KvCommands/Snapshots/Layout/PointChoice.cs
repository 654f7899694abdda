namespace KvCommands.Snapshots.Layout;

/// <summary>Decides which point is meant by a time.</summary>
internal static class PointChoice
{
    /// <summary>The default of <c>kv.clock.max-drift</c>.</summary>
    private static readonly TimeSpan NotableLead = TimeSpan.FromMinutes(1);

    /// <returns>The newest point that is no later than the time, even if it is damaged.</returns>
    /// <exception cref="CommandFailure">
    /// The time lies outside the first and last point of every snapshot, or it may be meant by another clock.
    /// </exception>
    public static (StoredSnapshot Snapshot, ChangeFile Point) At(
        IEnumerable<StoredSnapshot> snapshots, DateTimeOffset time, string store)
    {
        var followed = snapshots
            .Where(snapshot => snapshot.Status != SnapshotStatus.Unfinished && snapshot.Changes.Points.Count > 0)
            .ToList();
        var candidates = followed
            .Where(snapshot => Covers(snapshot, time))
            .Select(snapshot => (Snapshot: snapshot, Point: snapshot.Changes.Points.Last(file => file.Point <= time)))
            .ToList();
        if (candidates.Count == 0)
            throw new CommandFailure(ExitCode.Failure, WhyNone(followed, time, store));
        var chosen = candidates.MaxBy(candidate => candidate.Point.Point);
        if (chosen.Point.Point != time && chosen.Point.Point - chosen.Point.WrittenAt is { } lead && lead > NotableLead)
            throw new CommandFailure(ExitCode.Failure, WhyUnclear(followed, chosen.Point, time, lead));
        return chosen;
    }

    public static bool Covers(StoredSnapshot snapshot, DateTimeOffset time) =>
        snapshot.Changes.Points is [var first, ..] && first.Point <= time && time <= snapshot.LastPoint;

    public static string NoneIn(string store) =>
        $"Found no points in {store}. Only the snapshots of 'akka-kv snapshot follow' have points.";

    /// <summary>After clocks have stepped back, ring time leads them for weeks.</summary>
    private static string WhyUnclear(
        List<StoredSnapshot> followed, ChangeFile byRingTime, DateTimeOffset time, TimeSpan lead)
    {
        var byDate = followed.SelectMany(snapshot => snapshot.Changes.Points)
            .Where(file => file.WrittenAt <= time).Max(file => file.Point) ?? byRingTime.Point;
        return $"Points are dated by ring time, which was {lead.TotalSeconds:N0} s ahead of the dates of their files. "
            + $"So give --at the exact time of a point: {Cells.Time(byDate!.Value)} if you have meant a clock's time, "
            + $"or {Cells.Time(byRingTime.Point!.Value)} if you have meant ring time.";
    }

    private static string WhyNone(List<StoredSnapshot> followed, DateTimeOffset time, string store)
    {
        if (followed.Count == 0)
            return NoneIn(store);
        var times = followed.SelectMany(snapshot => snapshot.Changes.Points).Select(file => file.Point).ToList();
        DateTimeOffset?[] nearest =
            [times.Where(point => point < time).Max(), times.Where(point => point > time).Min()];
        var named = nearest.OfType<DateTimeOffset>().Select(Cells.Time).ToList();
        return $"The points in {store} do not cover {Cells.Time(time)}. "
            + $"The nearest {(named.Count == 1 ? "is" : "are")} {string.Join(" and ", named)}.";
    }
}
