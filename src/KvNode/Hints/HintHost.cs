using Akka.Actor;
using Akka.Event;
using KvNode.Lifecycle;
using KvNode.Logging;
using KvNode.Ring;

namespace KvNode.Hints;

/// <summary>A node's hints: what keeps and delivers them ends with the actor system, after a last delivery.</summary>
internal sealed class HintHost
{
    /// <summary>A segment is dropped as a whole when it is too old, so there have to be some.</summary>
    private const long LargestSegment = 16 * 1024 * 1024;

    private static readonly TimeSpan SyncTimeout = TimeSpan.FromSeconds(1);

    private readonly ActorSystem _system;
    private readonly HintHostPlan _plan;
    private readonly IActorRef _keeper;

    private HintHost(ActorSystem system, HintHostPlan plan)
    {
        (_system, _plan) = (system, plan);
        var settings = plan.Settings.Hints;
        var counters = new HintCounters();
        if (settings.Enabled)
            Box = new HintBuffer(settings.MaxWaiting, counters, plan.Time);
        _keeper = system.ActorOf(HintKeeper.Props(new HintKeeperPlan
        {
            Peers = plan.Peers,
            Settings = settings,
            Store = Box is null ? null : new HintStorePlan(Box, QueuesOf(plan, counters), settings.SyncInterval),
            Counters = counters,
            Patience = plan.Settings.Replication.Deadline,
            Time = plan.Time,
            Timed = plan.Timed,
        }), HintKeeper.Name);
    }

    /// <summary>Where the coordinators leave hints; null = none are kept.</summary>
    public HintBuffer? Box { get; }

    /// <summary>To be called before the peers hear of this node: they ask for their hints then.</summary>
    public static HintHost Start(ActorSystem system, HintHostPlan plan)
    {
        var host = new HintHost(system, plan);
        if (host.Box is not null)
        {
            NodeStop.Of(system).Add(
                StopPhase.HandOver, "hints", plan.Settings.Hints.HandOverTimeout + SyncTimeout, host.HandOverAsync);
        }

        return host;
    }

    /// <summary>Done when the peers that can be reached have delivered what they kept for this node, or in time.
    /// </summary>
    public async Task CatchUpAsync()
    {
        var timeout = _plan.Settings.Hints.CatchUpTimeout;
        if (timeout == TimeSpan.Zero || _plan.Peers.Others.Length == 0)
            return;
        var done = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var plan = new CatchUpPlan(_plan.Peers, _plan.KeeperOf, timeout, _plan.Time, done);
        _system.ActorOf(CatchUp.Props(plan), CatchUp.Name);
        await done.Task;
    }

    private static HintQueuePlan QueuesOf(HintHostPlan plan, HintCounters counters)
    {
        var settings = plan.Settings.Hints;
        return new HintQueuePlan
        {
            Folder = plan.Folder,
            Limits = new HintLogLimits(
                settings.MaxSize,
                Math.Min(LargestSegment, settings.MaxSize / 4),
                HintCodec.MaxSizeOf(plan.Settings.Http.MaxValueSize)),
            Counters = counters,
            Window = settings.Window,
            Time = plan.Time,
            IsReplica = (peer, hint) => IsReplica(plan.Peers.Ring, peer, hint),
        };
    }

    private static bool IsReplica(HashRing ring, string peer, Hint hint) => ring.Find(peer) is { } member
        && ring.Replicas(hint.Entry.Key, Math.Min(hint.From, ring.Members.Length)).Contains(member);

    /// <summary>The node stops, and nobody leaves hints any more.</summary>
    private async Task HandOverAsync()
    {
        var timeout = _plan.Settings.Hints.HandOverTimeout;
        if (timeout > TimeSpan.Zero)
            await AskAsync<HandedOver>(new HandOver(), timeout);
        await AskAsync<HintsSynced>(new SyncHints(), SyncTimeout);
        var log = Akka.Event.Logging.GetLogger(_system, nameof(HintHost));
        foreach (var (peer, backlog) in Box!.Counters.Pending)
            log.Warning(LogTexts.HintsStay, backlog.Count, peer);
        log.Info(LogTexts.HintsAtStop, Box.Counters);
    }

    /// <summary>What is not done in time stays on the disk.</summary>
    private async Task AskAsync<T>(object question, TimeSpan limit)
    {
        using var patience = new CancellationTokenSource(limit, _plan.Time);
        try
        {
            await _keeper.Ask<T>(question, patience.Token);
        }
        catch (OperationCanceledException)
        {
            // What is left is told below, by peer.
        }
    }
}
