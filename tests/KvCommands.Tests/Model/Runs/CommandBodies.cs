using KvCommands.Bulk.Export;
using KvCommands.Bulk.Import;
using KvCommands.Copies;
using KvCommands.Snapshots.Archive;
using KvCommands.Tests.Model.Ring;
using KvCommands.Tests.Model.Time;
using KvPlatform;

namespace KvCommands.Tests.Model.Runs;

/// <summary>What each command does once it has read its options, with a process's clock, ring and store.</summary>
internal static class CommandBodies
{
    public static Follower NewFollower(this Process process, ModelRing ring, FollowSettings settings)
    {
        var (client, probe) = process.Connect(ring);
        var checks = new RingChecks(client, probe, BulkCommand.DefaultTimeout, process.Life);
        var context = new FollowContext(
            client, checks, process.Store, settings, process.Progress, process.Life, process.Chance)
        {
            Threads = new StepScheduler(process.Life.Scheduler),
        };
        return new(context);
    }

    /// <param name="print">Gets the snapshot's id.</param>
    public static async Task SaveAsync(
        this Process process, ModelRing ring, SnapshotRetention limits, Action<string> print)
    {
        var (client, probe) = process.Connect(ring);
        var checks = new RingChecks(client, probe, BulkCommand.DefaultTimeout, process.Life);
        var saver = new SnapshotSaver(client, checks, process.Store, process.Progress, process.Life)
        {
            PartLength = 1 << 12,
        };
        var saved = await saver.SaveAsync(prefix: "", process.Chance());
        print(saved.Id);
        saver.Prune(saved.Id, limits);
    }

    public static void Prune(this Process process, SnapshotRetention limits)
    {
        var snapshots = new SnapshotCatalog(process.Store).List();
        var now = process.Life.GetUtcNow();
        var pruner = new SnapshotPruner(process.Store, process.Progress.Note);
        pruner.Sweep(snapshots.Where(snapshot => SnapshotRetention.IsAbandoned(snapshot, now)));
        var succession = new Succession(process.Store, process.Progress);
        pruner.Prune(snapshots, succession.Confirm(snapshots, limits.ForEachSeries(snapshots, now)));
    }

    /// <summary><c>snapshot list --max-lag</c>.</summary>
    public static void Probe(this Process process, TimeSpan maxLag) => SnapshotListCommand.RequireRecent(
        SnapshotListCommand.DescribeRecent(process.Store, maxLag, process.Life), maxLag, process.Life.GetUtcNow(),
        process.Store.Name);

    public static List<KeyState> History(this Process process, string key) =>
        [.. new KeyHistory(process.Store, key, process.Progress).Read(process.SnapshotsFor(key))];

    public static List<PointSummary> History(this Process process, string prefix, DateTimeOffset? since) =>
        new PrefixHistory(process.Store, prefix, process.Progress).Read(process.SnapshotsFor(prefix), since);

    /// <param name="chosen">Gets the <see cref="SavedState.Name"/> of the point.</param>
    public static async Task RevertAsync(
        this Process process, ModelRing ring, string prefix, DateTimeOffset at, Action<string> chosen)
    {
        var (client, probe) = process.Connect(ring);
        var progress = process.Progress;
        var reverter = new Reverter(
            client, isDryRun: false, lines => lines.ToList().ForEach(progress.Note), progress, process.Life);
        var identity = await new RingChecks(client, probe, BulkCommand.DefaultTimeout, process.Life)
            .ToldIdentityAsync();
        using var saved = RevertCommand.Find(process.Store, prefix, at, id: null, identity, progress.Warn);
        chosen(saved.Name);
        await reverter.RunAsync(saved, prefix);
        if (reverter.Left > 0)
            throw new CommandFailure(ExitCode.ConditionFailed, "The keys marked 'leave' still differ from the point.");
    }

    /// <inheritdoc cref="RevertAsync"/>
    public static async Task RestoreAsync(
        this Process process, ModelRing ring, (string? Id, DateTimeOffset? At) choice, RestoreSettings settings,
        string? state, Action<string> chosen)
    {
        var (client, probe) = process.Connect(ring);
        var found = SavedState.Find(process.Store, choice.Id, choice.At, process.Progress.Note);
        using var saved = SavedState.Open(process.Store, found);
        chosen(saved.Name);
        var restorer = new SnapshotRestorer(client, probe, settings, process.Progress, process.Life);
        var file = state is null ? null : new StateFile<ImportState>(state, process.Life);
        (await restorer.RunAsync(saved, file)).RequireNoneTaken();
    }

    public static async Task CopyAsync(
        this Process process, ModelRing from, ModelRing to, string prefix, CopySettings settings)
    {
        var (source, destination) = (process.Connect(from), process.Connect(to));
        var copier = new Copier(
            new(source.Client, source.Probe, prefix), new(destination.Client, destination.Probe, prefix), settings,
            process.Progress, process.Life);
        (await copier.RunAsync()).RequireNoneTaken();
    }

    public static async Task ExportAsync(this Process process, ModelRing ring, string prefix, string path, bool resume)
    {
        var (client, probe) = process.Connect(ring);
        var note = process.Progress.Note;
        var start = new ExportState(prefix, FileFormat.Jsonl) { Ring = await probe.IdentifyAsync() };
        var target = process.Hold(FileTarget.Open(path, start, resume, note, process.Life));
        var listing = new WholeListing(client, prefix, WholeListing.DefaultTimeout, note, process.Life)
        {
            Noun = "export",
            After = target.Start.After,
        };
        await new Exporter(target, process.Progress).RunAsync(client, listing);
    }

    public static async Task ExportAsync(this Process process, ModelRing ring, string prefix, Stream pipe)
    {
        var (client, _) = process.Connect(ring);
        var listing = new WholeListing(client, prefix, WholeListing.DefaultTimeout, process.Progress.Note, process.Life)
        {
            Noun = "export",
        };
        using var target = new StreamTarget(pipe, new(prefix, FileFormat.Jsonl));
        await new Exporter(target, process.Progress).RunAsync(client, listing);
    }

    private static List<StoredSnapshot> SnapshotsFor(this Process process, string text)
    {
        var all = new SnapshotCatalog(process.Store).List();
        var covering = SnapshotChoice.Covering(all, text, process.Store.Name, process.Progress.Warn);
        return SnapshotChoice.OfLatestRing(covering, process.Progress.Warn);
    }

    private static int Chance(this Process process) => process.Life.Dice.For("chance").Below(int.MaxValue);
}
