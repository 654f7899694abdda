using System.Security.Cryptography;

namespace KvCommands.Snapshots.Archive;

/// <summary><c>akka-kv snapshot follow</c>.</summary>
internal static class FollowCommand
{
    private static readonly TimeSpan DefaultSnapshotEvery = TimeSpan.FromDays(1);

    private static readonly Option<string> Prefix =
        new("--prefix") { Description = "follow only keys with this prefix", HelpName = "TEXT" };

    /// <summary>The systemd unit names a limit, and the operator's options, which follow, may name another.</summary>
    private static readonly Option<TimeSpan?> KeepFor = Repeatable(Duration.Option(
        "--keep-for",
        "prune the snapshots and changes that no restore within this time needs, such as 7d; without it, all stay",
        longest: TimeSpan.FromDays(36_500)));

    private static readonly Option<TimeSpan?> SnapshotEvery = Duration.Option(
        "--snapshot-every",
        $"how often to save a new snapshot; a restore reads all changes since [default: {DefaultSnapshotEvery.Days}d]",
        longest: TimeSpan.FromDays(30));

    public static Command Create() => BulkCommand.Running(
        StoreOptions.AddTo(new("follow", "Saves a snapshot and then every change, with a point every few seconds")
        {
            Prefix, KeepFor, SnapshotEvery,
        }),
        RunAsync);

    /// <summary>The last value counts.</summary>
    private static Option<TimeSpan?> Repeatable(Option<TimeSpan?> option)
    {
        option.Arity = ArgumentArity.OneOrMore;
        // Otherwise an unset variable would leave the earlier value in force.
        option.Validators.Add(given =>
        {
            if (given.Tokens.Count < given.IdentifierTokenCount)
                given.AddError($"{option.Name} needs a value, such as 7d.");
        });
        return option;
    }

    private static async Task RunAsync(BulkCommand command)
    {
        var (parsed, progress, time) = (command.Parsed, command.Progress, TimeProvider.System);
        var prefix = Operands.CheckLength(parsed.GetValue(Prefix) ?? "", "The prefix");
        PrefixOperand.RequireGiven(prefix, Environment.GetCommandLineArgs());
        var settings = new FollowSettings(
            prefix, parsed.GetValue(KeepFor), parsed.GetValue(SnapshotEvery) ?? DefaultSnapshotEvery)
        {
            ViewTimeout = command.ViewTimeout,
        };

        using var store = StoreOptions.Open(parsed, progress.Note, rereadsKeys: true);
        using var client = command.ConnectForGood();
        var ring = new RingChecks(client, command.Probe, command.Timeout, time);
        var follower = new Follower(
            new(client, ring, store, settings, progress, time, () => RandomNumberGenerator.GetInt32(int.MaxValue)));
        var signals = 0;
        using var notice = new StopNotice(_ => Stop(), keepsRunning: false);
        await follower.RunAsync(CancellationToken.None);

        // Each signal has a thread of its own, and ends the process when this returns. So a second one does not wait.
        void Stop()
        {
            if (Interlocked.Increment(ref signals) == 1)
                follower.StoreLastPointAsync().GetAwaiter().GetResult();
            follower.Interrupt();
        }
    }
}
