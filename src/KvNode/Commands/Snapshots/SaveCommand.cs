using System.CommandLine;
using System.Security.Cryptography;
using KvNode.Commands.Bulk;
using KvNode.Commands.Data;
using KvNode.Commands.Snapshots.Layout;

namespace KvNode.Commands.Snapshots;

/// <summary><c>akka-kv snapshot save</c>.</summary>
internal static class SaveCommand
{
    private static readonly Option<string> Prefix =
        new("--prefix") { Description = "save only keys with this prefix", HelpName = "TEXT" };

    private static readonly Option<int?> Keep = new("--keep")
    {
        Description = "afterwards, prune all but the newest N snapshots of this ring and prefix",
        HelpName = "N",
    };

    private static readonly Option<TimeSpan?> KeepFor = Duration.Option(
        "--keep-for",
        "afterwards, prune those older than this, such as 30d; with --keep, whatever either keeps stays",
        longest: TimeSpan.FromDays(36_500));

    public static Command Create() => BulkCommand.Running(
        PlaceOptions.AddTo(new("save", "Writes a snapshot, verifies it and prints its id") { Prefix, Keep, KeepFor }),
        RunAsync);

    private static async Task RunAsync(BulkCommand command)
    {
        var (parsed, time) = (command.Parsed, TimeProvider.System);
        var prefix = Operands.CheckLength(parsed.GetValue(Prefix) ?? "", "The prefix");
        var retention = new SnapshotRetention(parsed.GetValue(Keep), parsed.GetValue(KeepFor));
        if (retention.Keep < 1)
            throw CommandFailure.Usage("--keep must be at least 1. To keep all snapshots, leave it out.");

        using var place = PlaceOptions.Open(parsed);
        var ring = new RingChecks(command.Client, command.Probe, command.Timeout, time);
        var saver = new SnapshotSaver(command.Client, ring, place, command.Progress, time);
        command.Aftermath = () => saver.Aftermath;
        var saved = await saver.SaveAsync(prefix, RandomNumberGenerator.GetInt32(int.MaxValue));
        command.Progress.Note($"Saved {SnapshotText.Summary(saved.Manifest)} to {place.Name}.");
        using (var output = new Output())
            output.WriteLine(saved.Id);
        saver.Prune(saved, retention);
    }
}
