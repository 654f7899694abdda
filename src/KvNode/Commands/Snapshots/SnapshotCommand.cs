using System.CommandLine;
using KvNode.Commands.Bulk;
using KvNode.Commands.Data;

namespace KvNode.Commands.Snapshots;

/// <summary><c>akka-kv snapshot</c>, and its commands <c>list</c> and <c>verify</c>.</summary>
internal static class SnapshotCommand
{
    public const string Name = "snapshot";

    private static readonly Option<bool> Json = DataCommand.Flag("--json", "print one JSON object a line");

    public static Command Create() => new(Name, "Saves a whole ring to a folder or S3, and restores it into any ring")
    {
        SaveCommand.Create(),
        BulkCommand.RunningWithoutRing(
            PlaceOptions.AddTo(new("list", "Lists the snapshots, oldest first") { Json }), List),
        BulkCommand.RunningWithoutRing(
            PlaceOptions.AddTo(new("verify", "Checks every checksum, line and count") { PlaceOptions.Id }), Verify),
        RestoreCommand.Create(),
        RemovalCommands.CreateDelete(),
        RemovalCommands.CreatePrune(),
    };

    private static void List(ParseResult parsed, Progress progress)
    {
        using var place = PlaceOptions.Open(parsed, progress.Note);
        var snapshots = new SnapshotCatalog(place).List();
        if (snapshots.Count == 0)
        {
            progress.Note($"{place.Name} holds no snapshots.");
            return;
        }

        using (var output = new Output())
            output.WriteLine(parsed.GetValue(Json) ? SnapshotText.JsonLines(snapshots) : SnapshotText.Table(snapshots));
        foreach (var problem in snapshots.Select(snapshot => snapshot.Problem).OfType<string>())
            progress.Note(problem);
    }

    private static void Verify(ParseResult parsed, Progress progress)
    {
        using var place = PlaceOptions.Open(parsed, progress.Note);
        var snapshot = new SnapshotCatalog(place).Open(PlaceOptions.IdIn(parsed), progress.Note);
        snapshot.Verify(prefix: "", progress);
        progress.Note($"The snapshot {snapshot.Id} is intact: {SnapshotText.Summary(snapshot.Manifest)}.");
    }
}
