namespace KvCommands.Snapshots.Layout;

/// <summary>Decides which snapshot is meant when the user names none.</summary>
internal static class SnapshotChoice
{
    /// <returns>The newest that was finished, even if it is damaged: going back is the user's decision.</returns>
    /// <exception cref="CommandFailure">There is none, or the newest may not be the one that is meant.</exception>
    public static StoredSnapshot Newest(IReadOnlyList<StoredSnapshot> snapshots, string store)
    {
        RequireOneSeries(snapshots, store);
        PointChoice.RequireAllKnown(snapshots, DateTimeOffset.MaxValue);
        var finished = snapshots.Where(snapshot => snapshot.Status != SnapshotStatus.Unfinished);
        return finished.MaxBy(Recency, StringComparer.Ordinal) ?? throw new CommandFailure(
            ExitCode.Failure,
            snapshots.Count == 0
                ? $"{store} holds no snapshots. Name the place that was given to 'akka-kv snapshot save'."
                : $"{store} holds only unfinished snapshots. Their saves are still running, or were interrupted.");
    }

    /// <param name="text">A key or a prefix.</param>
    /// <param name="warn">Is told of each snapshot that may have points, but cannot be read.</param>
    /// <returns>The snapshots that have points, and hold all keys that begin with the text.</returns>
    /// <exception cref="CommandFailure">There is none.</exception>
    public static List<StoredSnapshot> Covering(
        IReadOnlyList<StoredSnapshot> snapshots, string text, string store, Action<string> warn)
    {
        foreach (var unreadable in snapshots.Where(snapshot => snapshot.Status == SnapshotStatus.Unreadable))
            warn($"Skipping {unreadable.Id}, which is unreadable: {unreadable.Problem}");
        var followed = snapshots.Where(snapshot => snapshot is { Manifest: not null, LastPoint: not null }).ToList();
        if (followed.Count == 0)
            throw new CommandFailure(ExitCode.Failure, PointChoice.NoneIn(snapshots, store));
        foreach (var lost in snapshots.Where(each => each is { Manifest: null, Problem: null, LastPoint: not null }))
            warn(PointChoice.WhyLost(lost));
        var covering = followed.FindAll(
            snapshot => text.StartsWith(snapshot.Manifest!.Prefix, StringComparison.Ordinal));
        var prefixes = followed.Select(snapshot => Cells.Quote(snapshot.Manifest!.Prefix)).Distinct();
        return covering.Count > 0 ? covering : throw CommandFailure.Usage(
            $"The points in {store} hold only keys under {string.Join(" and ", prefixes)}, which does not cover "
            + $"{Cells.Quote(text)}.");
    }

    /// <exception cref="CommandFailure">The snapshots are of several rings or prefixes.</exception>
    public static void RequireOneSeries(IReadOnlyList<StoredSnapshot> snapshots, string store)
    {
        // After a disaster, the newest may be of the empty ring that has replaced the lost one.
        RequireOne(snapshots, manifest => manifest.Ring, "rings", store);
        RequireOne(snapshots, manifest => manifest.Prefix, "prefixes", store);
    }

    /// <summary>Splits the snapshots by ring and prefix. One without a manifest is put into every list.</summary>
    /// <returns>At least one list. That with the newest snapshot comes first.</returns>
    public static List<List<StoredSnapshot>> BySeries(IReadOnlyList<StoredSnapshot> snapshots)
    {
        List<List<StoredSnapshot>> all =
        [
            .. snapshots.Reverse().Select(SeriesOf).Where(series => series is not null).Distinct()
                .Select(series => snapshots.Where(snapshot => (SeriesOf(snapshot) ?? series) == series).ToList()),
        ];
        return all.Count > 0 ? all : [[.. snapshots]];

        static (string?, string)? SeriesOf(StoredSnapshot snapshot) =>
            snapshot.Manifest is { } manifest ? (manifest.Ring, manifest.Prefix) : null;
    }

    /// <summary>For a command that writes nothing, and so may guess which ring is meant.</summary>
    /// <param name="followed">At least one. Each has a manifest and a point.</param>
    public static List<StoredSnapshot> OfLatestRing(List<StoredSnapshot> followed, Action<string> warn)
    {
        var ring = followed.MaxBy(snapshot => snapshot.LastPoint)!.Manifest!.Ring;
        if (followed.FindLast(snapshot => snapshot.Manifest!.Ring != ring) is { } other)
        {
            warn($"Reading only the ring {ring}, which has the newest point. To read a snapshot of another ring, "
                + $"such as {other.Id}, name it with --id.");
        }

        return followed.FindAll(snapshot => snapshot.Manifest!.Ring == ring);
    }

    /// <summary>Sorts by the last point, or else by the start. An id begins with that time.</summary>
    private static string Recency(StoredSnapshot snapshot) =>
        snapshot.LastPoint is { } point ? SnapshotNames.Stamp(point) : snapshot.Id;

    private static void RequireOne(
        IReadOnlyList<StoredSnapshot> snapshots, Func<SnapshotManifest, string?> trait, string what, string store)
    {
        var manifests = snapshots.Select(snapshot => snapshot.Manifest).OfType<SnapshotManifest>();
        var count = manifests.DistinctBy(trait).Count();
        if (count > 1)
        {
            throw CommandFailure.Usage(
                $"{store} holds snapshots of {count} {what}, so the newest may not be the one you want. "
                + "Choose one with --id; 'akka-kv snapshot list' shows them.");
        }
    }
}
