namespace KvCommands.Snapshots;

/// <summary><c>akka-kv snapshot</c>, and its commands <c>list</c> and <c>verify</c>.</summary>
internal static class SnapshotCommand
{
    private const string Name = "snapshot";

    private static readonly Option<bool> Json = DataCommand.Flag("--json", "print one JSON object a line");

    public static Command Create() => new(Name, "Saves a whole ring to a folder or S3, and restores it into any ring")
    {
        SaveCommand.Create(),
        BulkCommand.RunningWithoutRing(
            StoreOptions.AddTo(new("list", "Lists the snapshots, oldest first") { Json }), List),
        BulkCommand.RunningWithoutRing(
            StoreOptions.AddTo(new("verify", "Checks every checksum, line and count") { StoreOptions.Id }), Verify),
        RestoreCommand.Create(),
        RemovalCommands.CreateDelete(),
        RemovalCommands.CreatePrune(),
    };

    private static void List(ParseResult parsed, Progress progress)
    {
        using var store = StoreOptions.Open(parsed, progress.Note);
        var snapshots = new SnapshotCatalog(store).List();
        if (snapshots.Count == 0)
        {
            progress.Note($"{store.Name} holds no snapshots.");
            return;
        }

        using (var output = new Output())
            output.WriteLine(parsed.GetValue(Json) ? SnapshotText.JsonLines(snapshots) : SnapshotText.Table(snapshots));
        foreach (var problem in snapshots.Select(snapshot => snapshot.Problem).OfType<string>())
            progress.Note(problem);
        if (SnapshotText.Caveat(snapshots) is { } caveat)
            progress.Note(caveat);
        foreach (var snapshot in snapshots)
            progress.Warn(SnapshotText.LeftOutWarning(snapshot.Id, snapshot.Manifest));
    }

    private static void Verify(ParseResult parsed, Progress progress)
    {
        using var store = StoreOptions.Open(parsed, progress.Note);
        var snapshot = new SnapshotCatalog(store).Open(StoreOptions.IdIn(parsed), progress.Note);
        snapshot.Verify(prefix: "", progress);
        progress.Note($"The snapshot {snapshot.Id} is intact: {SnapshotText.Summary(snapshot.Manifest)}.");
    }
}
