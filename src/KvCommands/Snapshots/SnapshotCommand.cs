using KvCommands.Snapshots.Archive;
using KvCommands.Snapshots.Stores;

namespace KvCommands.Snapshots;

/// <summary><c>akka-kv snapshot</c>, and its command <c>verify</c>.</summary>
internal static class SnapshotCommand
{
    private const string Name = "snapshot";

    private static readonly Option<string> Id =
        new("--id") { Description = "the snapshot [default: the newest of each ring and prefix]", HelpName = "ID" };

    public static Command Create() => new(Name, "Saves a whole ring to a folder or S3, and restores it into any ring")
    {
        SaveCommand.Create(),
        FollowCommand.Create(),
        SnapshotListCommand.Create(),
        BulkCommand.RunningWithoutRing(
            StoreOptions.AddTo(new("verify", "Checks every checksum, line and count") { Id }), Verify),
        RestoreCommand.Create(),
        HistoryCommand.Create(),
        RevertCommand.Create(),
        RemovalCommands.CreateDelete(),
        RemovalCommands.CreatePrune(),
    };

    /// <param name="id">Null for the newest snapshot of each ring and prefix.</param>
    /// <exception cref="InvalidDataException">One of them is damaged.</exception>
    public static void Verify(ISnapshotStore store, string? id, Progress progress)
    {
        var catalog = new SnapshotCatalog(store);
        foreach (var found in id is null ? catalog.NewestOfEachSeries(progress.Note) : [catalog.Get(id)])
        {
            var snapshot = catalog.ReaderOf(found);
            snapshot.Verify(prefix: "", progress);
            new ChainReader(store, found).Verify(progress);
            var changes = found.LastPoint is { } last ? $", and its changes up to {Cells.Time(last)}" : "";
            progress.Note($"The snapshot {found.Id} is intact: {SnapshotText.Summary(snapshot.Manifest)}{changes}.");
        }
    }

    private static void Verify(ParseResult parsed, Progress progress)
    {
        using var store = StoreOptions.Open(parsed, progress.Note);
        Verify(store, parsed.GetValue(Id) is { } id ? StoreOptions.CheckId(id) : null, progress);
    }
}
