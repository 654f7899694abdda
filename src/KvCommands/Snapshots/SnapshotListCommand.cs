using KvCommands.Snapshots.Archive;
using KvCommands.Snapshots.Stores;

namespace KvCommands.Snapshots;

/// <summary><c>akka-kv snapshot list</c>.</summary>
internal static class SnapshotListCommand
{
    private static readonly Option<bool> Json = DataCommand.Flag("--json", "print one JSON object a line");

    private static readonly Option<TimeSpan?> MaxLag = Duration.Option(
        "--max-lag",
        "list back only to a point with all writes up to this long ago, 40s or more; exit with 8 if there is none",
        longest: TimeSpan.FromDays(36_500));

    public static Command Create() => BulkCommand.RunningWithoutRing(
        StoreOptions.AddTo(new("list", "Lists the snapshots, oldest first") { Json, MaxLag }), Run);

    /// <returns>The oldest first, with what their last points tell.</returns>
    public static List<StoredSnapshot> Describe(ISnapshotStore store) =>
        [.. new SnapshotCatalog(store).List().Select(found => Describe(store, found))];

    /// <summary>For a probe, which must not list a week's files of changes every few seconds.</summary>
    /// <returns>The newest snapshot that is recent enough and all later ones, oldest first; all if none is.</returns>
    public static List<StoredSnapshot> DescribeRecent(ISnapshotStore store, TimeSpan maxLag, TimeProvider time)
    {
        var snapshots = new List<StoredSnapshot>();
        foreach (var found in new SnapshotCatalog(store).NewestFirst())
        {
            snapshots.Insert(0, Describe(store, found));
            if (snapshots[0].LagAt(time.GetUtcNow()) <= maxLag)
                break;
        }

        return snapshots;
    }

    /// <exception cref="CommandFailure">No unbroken chain is that recent.</exception>
    public static void RequireRecent(
        IReadOnlyList<StoredSnapshot> snapshots, TimeSpan maxLag, DateTimeOffset now, string store)
    {
        var lag = snapshots.Min(snapshot => snapshot.LagAt(now));
        if (lag <= maxLag)
            return;
        if (lag is null && snapshots.Any(snapshot => snapshot is { IsUsable: true, Times: not null }))
        {
            throw new CommandFailure(
                ExitCode.Degraded,
                $"The newest intact point in {store} is dated in the future, so its age is unknown. Check the clocks "
                + "of this machine, the nodes, the follower and the store.");
        }

        var finding = lag is { } behind
            ? $"The newest intact point in {store} lacks the writes of the last {behind.TotalSeconds:N0} s, and "
                + $"--max-lag allows {maxLag.TotalSeconds:0.###} s."
            : $"{store} holds no snapshot whose last point is intact.";
        throw new CommandFailure(
            ExitCode.Degraded, $"{finding} Check that 'akka-kv snapshot follow' runs, and read its messages.");
    }

    private static StoredSnapshot Describe(ISnapshotStore store, StoredSnapshot found) =>
        found.Manifest is null ? found : new ChainReader(store, found).Describe();

    private static void Run(ParseResult parsed, Progress progress)
    {
        using var store = StoreOptions.Open(parsed, progress.Note);
        var maxLag = parsed.GetValue(MaxLag);
        var snapshots = maxLag is null ? Describe(store) : DescribeRecent(store, maxLag.Value, TimeProvider.System);
        var now = TimeProvider.System.GetUtcNow();
        if (snapshots.Count == 0)
            progress.Note($"{store.Name} holds no snapshots.");
        else
            Print(snapshots, parsed.GetValue(Json), progress);
        if (maxLag is not null)
            RequireRecent(snapshots, maxLag.Value, now, store.Name);
    }

    private static void Print(List<StoredSnapshot> snapshots, bool asJson, Progress progress)
    {
        using (var output = new Output())
            output.WriteLine(asJson ? SnapshotText.JsonLines(snapshots) : SnapshotText.Table(snapshots));
        foreach (var problem in snapshots.Select(found => found.Problem ?? found.ChainProblem).OfType<string>())
            progress.Note(problem);
        if (SnapshotText.Caveat(snapshots) is { } caveat)
            progress.Note(caveat);
        foreach (var snapshot in snapshots)
            progress.Warn(SnapshotText.LeftOutWarning(snapshot.Id, snapshot.Manifest));
    }
}
