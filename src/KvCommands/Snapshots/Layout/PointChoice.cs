namespace KvCommands.Snapshots.Layout;

/// <summary>Decides which point is meant by a time.</summary>
internal static class PointChoice
{
    /// <summary>Reads a point's file. Returns null if that is damaged.</summary>
    public delegate PointTimes? TimesOf(StoredSnapshot snapshot, ChangeFile point);

    /// <returns>The point with exactly that time, or else the <see cref="Newest"/> before it.</returns>
    /// <exception cref="CommandFailure">
    /// The time lies outside the first and last point of every snapshot, it may be meant by another clock, or a
    /// snapshot that cannot be listed may have a better point.
    /// </exception>
    public static (StoredSnapshot Snapshot, ChangeFile Point) At(
        IReadOnlyList<StoredSnapshot> snapshots, DateTimeOffset time, string store, TimesOf timesOf)
    {
        var followed = snapshots
            .Where(snapshot => snapshot.Status != SnapshotStatus.Unfinished && snapshot.Changes.Points.Count > 0)
            .ToList();
        // A chain that has ended before the time may still have the last point.
        var candidates = followed
            .Where(snapshot => snapshot.Changes.Points[0].Point <= time)
            .Select(snapshot => (Snapshot: snapshot, Point: snapshot.Changes.Points.Last(file => file.Point <= time)))
            .ToList();
        if (!candidates.Exists(candidate => candidate.Point.Point == time))
            RequireAllKnown(snapshots, time);
        if (!followed.Exists(snapshot => Covers(snapshot, time)))
            throw new CommandFailure(ExitCode.Failure, WhyNone(snapshots, followed, time, store));
        var last = candidates.MaxBy(candidate => candidate.Point.Point);
        if (last.Point.Point == time)
            return last;
        if (timesOf(last.Snapshot, last.Point) is { } times && times.Lead > PointTimes.NotableLead)
            throw new CommandFailure(ExitCode.Failure, WhyUnclear(followed, times, time, timesOf));
        return Newest(last, followed, time, timesOf);
    }

    /// <summary>
    /// The newest point is the one that is complete until the latest time. That need not be the last by its own time,
    /// since a follower that has stalled stores an old state under the present time.
    /// </summary>
    /// <param name="last">The last by its own time. If it is damaged, going back is the user's decision.</param>
    /// <param name="time">Later points do not count.</param>
    public static (StoredSnapshot Snapshot, ChangeFile Point) Newest(
        (StoredSnapshot Snapshot, ChangeFile Point) last, IEnumerable<StoredSnapshot> snapshots, DateTimeOffset time,
        TimesOf timesOf)
    {
        if (!last.Snapshot.Changes.IsLinked(last.Point)
            || timesOf(last.Snapshot, last.Point) is not { CompleteUntil: var best })
            return last;
        var newest = last;
        foreach (var snapshot in snapshots.Where(snapshot => snapshot.IsUsable))
        {
            // No point is complete beyond its own time, so few files are read.
            foreach (var rival in snapshot.Changes.BranchEnds(time).TakeWhile(file => file.Point > best))
            {
                if (rival != last.Point && timesOf(snapshot, rival)?.CompleteUntil is { } until && until > best)
                    (newest, best) = ((snapshot, rival), until);
            }
        }

        return newest;
    }

    /// <exception cref="CommandFailure">A snapshot that began no later than the time cannot be listed.</exception>
    public static void RequireAllKnown(IEnumerable<StoredSnapshot> snapshots, DateTimeOffset time)
    {
        var unknown = snapshots.LastOrDefault(one => one.HasUnknownPoints && SnapshotNames.StartOf(one.Id) <= time);
        if (unknown is not null)
        {
            throw new CommandFailure(
                ExitCode.Failure,
                $"The points of {unknown.Id} cannot be listed, and may include the one you want: {unknown.Problem} "
                + "Try again, or choose another snapshot with --id; 'akka-kv snapshot list' shows them.");
        }
    }

    /// <summary>Says what to use instead of a point whose snapshot has a bad part.</summary>
    public static string WayAround(IEnumerable<StoredSnapshot> snapshots, StoredSnapshot damaged, ChangeFile point)
    {
        var earlier =
            from snapshot in snapshots
            where snapshot.IsUsable && snapshot.Id != damaged.Id && SnapshotRetention.AreOfOneSeries(snapshot, damaged)
            from end in snapshot.Changes.BranchEnds(point.Point!.Value).Take(1)
            orderby end.Point descending
            select $"--id {snapshot.Id} --at {Cells.Time(end.Point!.Value)}";
        return earlier.FirstOrDefault() is { } choice
            ? $"All its points need those parts. To use the last earlier point of another snapshot, give {choice}."
            : "All its points need those parts, and no other snapshot has an earlier point. "
                + "'akka-kv snapshot list' shows the later ones.";
    }

    public static bool Covers(StoredSnapshot snapshot, DateTimeOffset time) =>
        snapshot.Changes.Points is [var first, ..] && first.Point <= time && time <= snapshot.LastPoint;

    /// <param name="snapshots">None of them has both a manifest and a point.</param>
    public static string NoneIn(IEnumerable<StoredSnapshot> snapshots, string store) =>
        snapshots.LastOrDefault(snapshot => snapshot.LastPoint is not null) is { } lost
            ? $"No point in {store} can be used. {WhyLost(lost)}"
            : $"Found no points in {store}. Only the snapshots of 'akka-kv snapshot follow' have points.";

    /// <param name="snapshot">Has points, but no manifest that can be read.</param>
    public static string WhyLost(StoredSnapshot snapshot) => snapshot.Problem
        ?? $"The points of {snapshot.Id} need its manifest, {SnapshotNames.Manifest}, which is missing.";

    /// <summary>After clocks have stepped back, ring time leads them for weeks.</summary>
    private static string WhyUnclear(
        List<StoredSnapshot> followed, PointTimes byRingTime, DateTimeOffset time, TimesOf timesOf)
    {
        var datedEarlier =
            from snapshot in followed
            from file in snapshot.Changes.Points
            where file.WrittenAt <= time
            orderby file.Point descending
            select timesOf(snapshot, file);
        var byClocks = datedEarlier.FirstOrDefault(times => times?.ByClocks <= time) ?? byRingTime;
        var (lead, ringsPoint) = ($"{byRingTime.Lead.TotalSeconds:N0} s", Cells.Time(byRingTime.File.Point!.Value));
        var clocksPoint = Cells.Time(byClocks.File.Point!.Value);
        return byRingTime.StoredAt is null
            ? $"Either the store's clock was {lead} slow, or ring time was that far ahead. So give --at the exact time "
                + $"of a point: {ringsPoint}, unless the nodes' clocks had stepped back. If they had, and you have "
                + $"meant a clock's time, give {clocksPoint}."
            : $"Points are dated by ring time, which was {lead} ahead of the clocks. So give --at the exact time of a "
                + $"point: {clocksPoint} if you have meant a clock's time, or {ringsPoint} if you have meant ring "
                + "time.";
    }

    private static string WhyNone(
        IReadOnlyList<StoredSnapshot> snapshots, List<StoredSnapshot> followed, DateTimeOffset time, string store)
    {
        if (followed.Count == 0)
            return NoneIn(snapshots, store);
        var times = followed.SelectMany(snapshot => snapshot.Changes.Points).Select(file => file.Point).ToList();
        DateTimeOffset?[] nearest =
            [times.Where(point => point < time).Max(), times.Where(point => point > time).Min()];
        var named = nearest.OfType<DateTimeOffset>().Select(Cells.Time).ToList();
        var why = snapshots.LastOrDefault(snapshot => Covers(snapshot, time)) is { } lost
            ? $"No point at {Cells.Time(time)} can be used. {WhyLost(lost)}"
            : $"The points in {store} do not cover {Cells.Time(time)}.";
        return $"{why} The nearest {(named.Count == 1 ? "is" : "are")} {string.Join(" and ", named)}.";
    }
}
