using KvCommands.Bulk.Import;
using KvCommands.Snapshots.Stores;

namespace KvCommands.Snapshots;

/// <summary><c>akka-kv snapshot restore</c>.</summary>
internal static class RestoreCommand
{
    private static readonly Option<DateTimeOffset?> At = PointOption.Create("restore");

    private static readonly Option<string> Prefix =
        new("--prefix") { Description = "restore only keys with this prefix", HelpName = "TEXT" };

    private static readonly Option<string[]> Key =
        new("--key") { Description = "restore only this key; repeat the option for several", HelpName = "KEY" };

    private static readonly Option<bool> NoOverwrite =
        DataCommand.Flag("--no-overwrite", "restore only keys that have no value");

    private static readonly Option<bool> Overwrite =
        DataCommand.Flag("--overwrite", "replace existing values with those of the snapshot");

    private static readonly Option<bool> AllowLowerTokens = DataCommand.Flag(
        "--allow-lower-tokens", "restore into a ring whose time is behind the snapshot's; fencing tokens go backwards");

    private static readonly Option<bool> Resume =
        DataCommand.Flag("--resume", "continue an interrupted restore of this snapshot, if there is one");

    private static readonly Option<string> State = new("--state")
    {
        Description = "where progress is kept for --resume [default: <id>.restore-state in the working folder]",
        HelpName = "FILE",
    };

    public static Command Create() => BulkCommand.Running(
        StoreOptions.AddTo(new("restore", "Verifies a snapshot, and writes its entries into a running ring")
        {
            StoreOptions.Id, At, Prefix, Key, NoOverwrite, Overwrite, AllowLowerTokens, DryRunOption.Flag, Resume,
            ImportCommand.AssumeStopped, State,
        }),
        RunAsync);

    /// <returns>Null without <c>--key</c>.</returns>
    /// <exception cref="CommandFailure">The line may not mean what it says.</exception>
    public static KeySet? KeysIn(ParseResult parsed)
    {
        if (parsed.GetResult(Key) is not { } given)
            return null;
        if (parsed.GetValue(Prefix) is not null)
            throw CommandFailure.Usage("Give either --key or --prefix, not both.");
        if (given.Tokens.Count < given.IdentifierTokenCount)
            throw CommandFailure.Usage("A --key has no value. Is a variable unset?");
        return new(given.Tokens.Select(token => Operands.CheckKey(token.Value)));
    }

    /// <exception cref="CommandFailure">Both options are given.</exception>
    public static ExistingKeys ExistingIn(ParseResult parsed, Option<bool> overwrite, Option<bool> noOverwrite) =>
        (parsed.GetValue(noOverwrite), parsed.GetValue(overwrite)) switch
        {
            (true, true) => throw CommandFailure.Usage("Give either --overwrite or --no-overwrite, not both."),
            (true, _) => ExistingKeys.Keep,
            (_, true) => ExistingKeys.Overwrite,
            _ => ExistingKeys.Refuse,
        };

    private static async Task RunAsync(BulkCommand command)
    {
        var parsed = command.Parsed;
        var progress = command.Progress;
        var prefix = Operands.CheckLength(parsed.GetValue(Prefix) ?? "", "The prefix");
        var existing = ExistingIn(parsed, Overwrite, NoOverwrite);
        var settings = new RestoreSettings(
            prefix, existing, parsed.GetValue(Resume), parsed.GetValue(ImportCommand.AssumeStopped))
        {
            Timeout = command.Timeout,
            ViewTimeout = command.ViewTimeout,
            AllowLowerTokens = parsed.GetValue(AllowLowerTokens),
            Keys = KeysIn(parsed),
            DryRunOutput = DryRunOption.OutputOf(command),
        };

        using var store = StoreOptions.Open(parsed, progress.Note);
        var found = SavedState.Find(store, StoreOptions.IdIn(parsed), parsed.GetValue(At), progress.Note);
        using var snapshot = SavedState.Open(store, found);
        // Restoring a few keys must not erase the progress of an interrupted, larger restore.
        var state = StateOf(parsed, store, settings.Keys is null ? found.Snapshot.Id : $"{found.Snapshot.Id}.keys");
        SnapshotText.Introduce(snapshot, progress);
        var restorer = new SnapshotRestorer(command.Client, command.Probe, settings, progress, TimeProvider.System);
        using var notice = new StopNotice(_ => restorer.Interrupt(), keepsRunning: false);
        command.Aftermath = () => restorer.Aftermath;
        var tally = await restorer.RunAsync(snapshot, state);
        foreach (var line in settings.IsDryRun ? tally.DescribeDryRun() : tally.Describe("Restored"))
            progress.Note(line);
        command.Aftermath = () => null;
        tally.RequireNoneTaken();
    }

    /// <returns>Null if the default would lie in the store, which a restore leaves untouched.</returns>
    private static StateFile<ImportState>? StateOf(ParseResult parsed, ISnapshotStore store, string name)
    {
        var chosen = parsed.GetValue(State);
        if (chosen == "" || Directory.Exists(chosen))
            throw CommandFailure.Usage("--state needs the name of a file.");
        var state = new StateFile<ImportState>(chosen ?? $"{name}.restore-state", TimeProvider.System);
        var isInStore = state.Path.StartsWith(store.Name + Path.DirectorySeparatorChar, FileNames.Comparison);
        return chosen is null && isInStore ? null : state;
    }
}
