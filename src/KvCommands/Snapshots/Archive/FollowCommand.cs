using System.Security.Cryptography;

namespace KvCommands.Snapshots.Archive;

/// <summary><c>akka-kv snapshot follow</c>.</summary>
internal static class FollowCommand
{
    private static readonly TimeSpan DefaultKeepFor = TimeSpan.FromDays(7);
    private static readonly TimeSpan DefaultSnapshotEvery = TimeSpan.FromDays(1);

    private static readonly Option<string> Prefix =
        new("--prefix") { Description = "follow only keys with this prefix", HelpName = "TEXT" };

    private static readonly Option<TimeSpan?> KeepFor = Duration.Option(
        "--keep-for",
        $"prune a snapshot and its changes this long after its last point [default: {DefaultKeepFor.Days}d]",
        longest: TimeSpan.FromDays(36_500));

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

    private static async Task RunAsync(BulkCommand command)
    {
        var (parsed, progress, time) = (command.Parsed, command.Progress, TimeProvider.System);
        var prefix = Operands.CheckLength(parsed.GetValue(Prefix) ?? "", "The prefix");
        PrefixOperand.RequireGiven(prefix, Environment.GetCommandLineArgs());
        var settings = new FollowSettings(
            prefix, parsed.GetValue(KeepFor) ?? DefaultKeepFor, parsed.GetValue(SnapshotEvery) ?? DefaultSnapshotEvery)
        {
            ViewTimeout = command.ViewTimeout,
        };

        using var store = StoreOptions.Open(parsed, progress.Note);
        using var client = command.ConnectForGood();
        var ring = new RingChecks(client, command.Probe, command.Timeout, time);
        var follower = new Follower(
            new(client, ring, store, settings, progress, time, () => RandomNumberGenerator.GetInt32(int.MaxValue)));
        using var notice = new StopNotice(_ => follower.Interrupt(), keepsRunning: false);
        await follower.RunAsync(CancellationToken.None);
    }
}
