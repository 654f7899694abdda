using KvCommands.Snapshots.Archive;

namespace KvCommands.Snapshots;

/// <summary><c>akka-kv snapshot</c>, and its command <c>verify</c>.</summary>
internal static class SnapshotCommand
{
    private const string Name = "snapshot";

    public static Command Create() => new(Name, "Saves a whole ring to a folder or S3, and restores it into any ring")
    {
        SaveCommand.Create(),
        FollowCommand.Create(),
        SnapshotListCommand.Create(),
        BulkCommand.RunningWithoutRing(
            StoreOptions.AddTo(new("verify", "Checks every checksum, line and count") { StoreOptions.Id }), Verify),
        RestoreCommand.Create(),
        HistoryCommand.Create(),
        RevertCommand.Create(),
        RemovalCommands.CreateDelete(),
        RemovalCommands.CreatePrune(),
    };

    private static void Verify(ParseResult parsed, Progress progress)
    {
        using var store = StoreOptions.Open(parsed, progress.Note);
        var catalog = new SnapshotCatalog(store);
        var found = catalog.Choose(StoreOptions.IdIn(parsed), progress.Note);
        var snapshot = catalog.ReaderOf(found);
        snapshot.Verify(prefix: "", progress);
        new ChainReader(store, found).Verify(progress);
        var changes = found.LastPoint is { } last ? $", and its changes up to {Cells.Time(last)}" : "";
        progress.Note($"The snapshot {snapshot.Id} is intact: {SnapshotText.Summary(snapshot.Manifest)}{changes}.");
    }
}
