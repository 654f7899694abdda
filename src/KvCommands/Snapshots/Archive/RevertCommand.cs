using KvCommands.Bulk.Import;
using KvCommands.Snapshots.Stores;

namespace KvCommands.Snapshots.Archive;

/// <summary><c>akka-kv snapshot revert</c>.</summary>
internal static class RevertCommand
{
    private static readonly Option<string> Prefix =
        new("--prefix") { Description = "the keys to revert", HelpName = "TEXT", Required = true };

    private static readonly Option<DateTimeOffset?> At = PointOption.Create("return to", isRequired: true);

    private static readonly Option<string> Id =
        new("--id") { Description = "the snapshot; needed for one of another ring", HelpName = "ID" };

    public static Command Create() => BulkCommand.Running(
        StoreOptions.AddTo(new("revert", "Returns the keys under a prefix to a point, and deletes those that are newer")
        {
            Prefix, At, Id, DryRunOption.Flag,
        }),
        RunAsync);

    /// <param name="ring">The identity of the ring that is reverted.</param>
    /// <exception cref="CommandFailure">No snapshot covers the prefix and the time.</exception>
    public static SavedState Find(
        ISnapshotStore store, string prefix, DateTimeOffset time, string? id, string? ring, Action<string> warn)
    {
        var source = SnapshotText.Source(store.Name, id);
        var catalog = new SnapshotCatalog(store);
        var all = catalog.Candidates(id);
        var covering = SnapshotChoice.Covering(all, prefix, source, warn);
        var usable = covering.Where(snapshot => id is not null || snapshot.Manifest!.Ring == ring).ToList();
        var atTime = covering.FindAll(snapshot => PointChoice.Covers(snapshot, time));
        // Only another ring has that time, as after a restore. This ring's nearest point would be the wrong advice.
        if (atTime is [.., var other] && !atTime.Exists(usable.Contains))
            throw OfOtherRing(other, $"The points at {Cells.Time(time)}", $"add --id {other.Id}");
        // If one of these has the point, the revert must fail rather than take an earlier point of another snapshot.
        var unreadable = all.Where(snapshot => snapshot.Status == SnapshotStatus.Unreadable);
        return usable.Count > 0
            ? SavedState.Open(store, catalog.PointAt([.. usable, .. unreadable], time, source))
            : throw OfOtherRing(
                covering[^1], $"The points in {store.Name}",
                "choose a snapshot with --id; 'akka-kv snapshot list' shows them");
    }

    private static CommandFailure OfOtherRing(StoredSnapshot snapshot, string points, string remedy) =>
        CommandFailure.Usage(
            $"{points} are of the ring {snapshot.Manifest!.Ring}, not of this one. Check --url. "
            + $"To use them all the same, {remedy}.");

    private static async Task RunAsync(BulkCommand command)
    {
        var (parsed, progress) = (command.Parsed, command.Progress);
        var prefix = Operands.CheckLength(parsed.GetRequiredValue(Prefix), "The prefix");
        var isDryRun = DryRunOption.IsGiven(parsed, Environment.GetCommandLineArgs());
        PrefixOperand.RequireGiven(prefix, Environment.GetCommandLineArgs());
        if (prefix == "")
        {
            throw CommandFailure.Usage(
                "The prefix is empty. Is a variable unset? To return a whole ring to a point, start a new ring with "
                + "'akka-kv run --restore'.");
        }

        var id = parsed.GetValue(Id) is { } given ? StoreOptions.CheckId(given) : null;
        using var store = StoreOptions.Open(parsed, progress.Note);
        var reverter = new Reverter(
            command.Client, isDryRun, lines => DryRunOption.Print(lines, progress), progress, TimeProvider.System)
        {
            ViewTimeout = command.ViewTimeout,
        };
        using var notice = new StopNotice(_ => reverter.Interrupt(), keepsRunning: false);
        command.Aftermath = () => reverter.Aftermath;
        var ring = await new RingChecks(command.Client, command.Probe, command.Timeout, TimeProvider.System)
            .ToldIdentityAsync();
        using var saved = Find(store, prefix, parsed.GetRequiredValue(At)!.Value, id, ring, progress.Warn);
        SnapshotText.Introduce(saved, progress);
        await reverter.RunAsync(saved, prefix);
        command.Aftermath = () => null;
        foreach (var line in reverter.Describe())
            progress.Note(line);
        if (reverter.Left > 0 && !isDryRun)
            throw new CommandFailure(ExitCode.ConditionFailed, "The keys marked 'leave' may differ from the point.");
    }
}
