using KvNode.Backup;
using KvNode.Membership;
using KvNode.Restore;
using KvPlatform.Text;
using Microsoft.Extensions.Logging;

namespace KvNode.Hosting;

/// <summary>
/// Decides before a node starts whether it founds a ring from its snapshot, and then loads it. Read
/// <see cref="SnapshotRules"/> next, then <see cref="SnapshotLoad"/>.
/// </summary>
/// <remarks>
/// Asking the peers for their ring only saves a needless load. If none answers, the node loads, and the vote keeps it
/// from serving.
/// </remarks>
internal sealed class SnapshotStart(
    NodeSettings settings, CurrentAccess access, TimeProvider time, ILoggerFactory loggers, ILogger log)
{
    private readonly RingState _configured = ConfiguredRing(settings);

    /// <summary>Does not read the snapshot, which may have been pruned long ago.</summary>
    /// <returns>Null if the node is to load its snapshot.</returns>
    /// <exception cref="IOException">The data folder is unusable, or the peers run another ring.</exception>
    public async Task<string?> WhyNotNeededAsync(CancellationToken stop)
    {
        if (LoadFolder.IsComplete(settings.DataFolder))
            return "the data folder is not empty";
        LoadFolder.RemoveRemains(settings.DataFolder);
        if (settings.RingKeeping is { Join.Count: > 0, FoundTogether: false })
            return "this node joins a running ring, which gives it its data";
        var answer = await AskPeersAsync().WaitAsync(stop);
        var joinsAnyRing = settings.RingKeeping.FoundTogether;
        return SnapshotRules.Choose(_configured, settings.Address, answer?.Ring, joinsAnyRing) switch
        {
            LoadChoice.Load => null,
            LoadChoice.StartEmpty => $"the ring of {answer!.Value.Node} exists already, and gives this node its data",
            _ => throw new IOException(
                $"{answer!.Value.Node} belongs to a running ring, and --restore can only found a new one from a "
                + "snapshot. To add this node to that ring, use --join. To write a snapshot into it, use 'akka-kv "
                + "snapshot restore'"),
        };
    }

    /// <exception cref="IOException">The snapshot or the data folder is unusable, or the clock is behind.</exception>
    /// <exception cref="InvalidDataException">The snapshot is damaged.</exception>
    /// <exception cref="OperationCanceledException">The application is stopping.</exception>
    public async Task LoadAsync(ISnapshotSource source, CancellationToken stop)
    {
        using var snapshot = source.Open(log);
        var version = await ChooseVersionAsync(snapshot, source.AllowsLowerTokens, stop);
        var plan = PlanOf(settings, version, time.GetUtcNow());
        var began = time.GetTimestamp();
        var progress = new CopyProgress(log, time, () => stop.IsCancellationRequested);
        var load = new SnapshotLoad(snapshot, plan, settings.Storage, progress);
        load.Run(settings.DataFolder);
        SnapshotLog.Loaded(log, snapshot.Id, Display.Duration(time.GetElapsedTime(began)), load.Loaded, load.Expired);
    }

    /// <param name="now">By the founder's own clock.</param>
    public static LoadPlan PlanOf(NodeSettings settings, Version version, DateTimeOffset now) => new(
        settings.Address,
        SnapshotRules.ShareOf(ConfiguredRing(settings), settings.Address, settings.Replication.ConfiguredCopies),
        version,
        // This clock may be that far ahead of ring time, by which entries expire.
        ExpiredUntil: (now - settings.Clock.MaxDrift).ToUnixTimeMilliseconds(),
        Math.Min(settings.Http.MaxValueSize, settings.Memory.MaxValueSize));

    private static RingState ConfiguredRing(NodeSettings settings) =>
        RingState.Of(settings.Ring.Count > 0 ? settings.Ring : [settings.Address]);

    /// <summary>Runs the node's remoting, and nothing else of it, for as long as the question takes.</summary>
    private async Task<(RingState Ring, string Node)?> AskPeersAsync()
    {
        string[] contacts = [.. settings.Ring.Union(settings.RingKeeping.Join).Except([settings.Address])];
        if (contacts.Length == 0)
            return null;
        SnapshotLog.Note(log, $"Asking {string.Join(", ", contacts)} whether the ring exists already");
        var node = NodeHost.CreateBare(settings, access.Load(), loggers, time);
        try
        {
            return await node.Stop.GuardAsync(RingJoin.PeekAsync(node, settings.RingKeeping, contacts));
        }
        finally
        {
            await node.Stop.AbandonAsync(time);
        }
    }

    private async Task<Version> ChooseVersionAsync(ISnapshot snapshot, bool allowsLowerTokens, CancellationToken stop)
    {
        if (allowsLowerTokens)
        {
            SnapshotLog.Warning(
                log,
                "With --allow-lower-tokens, the loaded entries get a version of 1970, and new writes may get lower "
                + "fencing tokens than the lost ring gave out. Reset the highest token in every system that checks "
                + "them");
            return SnapshotRules.LowVersionOf(snapshot.Id);
        }

        await AwaitClockAsync(snapshot, stop);
        return SnapshotRules.VersionOf(snapshot.LastWrite.ToUnixTimeMilliseconds());
    }

    /// <summary>Keeps versions, and so fencing tokens, rising from the lost ring to the new one.</summary>
    private async Task AwaitClockAsync(ISnapshot snapshot, CancellationToken stop)
    {
        var now = time.GetUtcNow();
        var lag = snapshot.LastWrite - now;
        if (lag < TimeSpan.Zero)
            return;
        var gap = FormattableString.Invariant(
            $"The snapshot has a write from {snapshot.LastWrite:u}, but this machine's time is {now:u}.");
        if (lag > SnapshotRules.MaxWait)
        {
            throw new IOException(
                $"{gap} Versions and fencing tokens would go backwards. Correct the clocks, or start after that time. "
                + "To accept lower fencing tokens, give every founder --allow-lower-tokens");
        }

        SnapshotLog.Note(log, $"{gap} Waiting {Math.Ceiling(lag.TotalSeconds)} s for the clock to pass that write");
        using var timer = new PeriodicTimer(lag + TimeSpan.FromMilliseconds(1), time);
        await timer.WaitForNextTickAsync(stop);
    }
}
