using Akka.Actor;
using Akka.Event;
using KvNode.Clock;
using KvNode.Lifecycle;
using KvNode.Requests;
using KvNode.Ring;
using KvNode.Settings;

namespace KvNode.Hints;

/// <summary>
/// Starts hinted handoff, and hands over what it can when the node stops. Read <see cref="HandoffManager"/> next.
/// </summary>
internal sealed class HintStartup(NodeContext node, HintSettings settings, Replication shared)
{
    /// <summary>Expired hints are dropped a whole segment at a time, so a log needs several segments.</summary>
    private const long LargestSegment = 16 * 1024 * 1024;

    private static readonly TimeSpan SyncTimeout = TimeSpan.FromSeconds(1);

    private readonly HintCounters _counters = new();
    private IActorRef _keeper = ActorRefs.Nobody;

    /// <summary>Call this before greeting the peers, which then ask for their hints.</summary>
    /// <returns>Where coordinators leave hints; null when none are kept.</returns>
    public HintBuffer? Start(IHintFolder folder)
    {
        var time = new RingTimeProvider(shared.Clock, node.Time);
        var buffer = settings.Enabled
            ? new HintBuffer(settings.MaxWaiting, _counters, time) { StoredFrom = StoredFrom }
            : null;
        var limits = new HintLogLimits(settings.MaxSize, Math.Min(LargestSegment, settings.MaxSize / 4));
        var retention = new HintRetention(settings.Window, time, (peer, hint) => IsReplica(shared.Ring, peer, hint))
        {
            IsGone = peer => peer != shared.Peers.Self.Member.Address && shared.Peers.FindOther(peer) is null,
        };
        var store = buffer is null ? null : HintStore.Props(buffer, folder, limits, retention, settings.SyncInterval);
        _keeper = node.System.ActorOf(
            Props.Create(() => new HandoffManager(shared, settings, _counters, store)), HandoffManager.Name);
        if (settings.Enabled)
            node.Stop.Add(StopPhase.HandOver, "hints", settings.HandOverTimeout + SyncTimeout, HandOverAsync);
        return buffer;
    }

    /// <summary>Done when the reachable peers have delivered their hints for this node, or at the timeout.</summary>
    public async Task CatchUpAsync()
    {
        var timeout = settings.CatchUpTimeout;
        if (timeout == TimeSpan.Zero || shared.Peers.Others.IsEmpty)
            return;
        var done = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        node.System.ActorOf(Props.Create(() => new CatchUp(node, shared.Peers, timeout, done)), CatchUp.Name);
        await done.Task;
    }

    /// <summary>
    /// A hint for an owner follows the ring's number of copies: after a decrease it would land on a node that has shed
    /// the key, and stay there. A ring that holds no number may still go back to a release that needs one in each hint.
    /// </summary>
    private int StoredFrom(int from) =>
        shared.Ring is var ring && (from <= ring.Copies || from <= ring.Next?.Copies || from <= ring.Former?.Copies)
            ? Hint.Owners
            : from;

    /// <summary>A joining node that has never started in this ring may still be serving another one.</summary>
    private bool IsReplica(HashRing ring, string peer, Hint hint)
    {
        var from = hint.From == Hint.Owners ? shared.Settings.CopiesIn(ring) : hint.From;
        return (ring.Find(peer) is { } member && ring.Owners(hint.Entry.Key.Partition, from).Contains(member))
            || (ring.Next is { } next && IsReplica(next, peer, hint) && ring.State!.Find(peer)!.First > 0);
    }

    /// <summary>Runs when the node stops, once no coordinator adds hints any more.</summary>
    private async Task HandOverAsync()
    {
        var timeout = settings.HandOverTimeout;
        if (timeout > TimeSpan.Zero)
            await AskAsync<HandedOver>(new HandOver(), timeout);
        await AskAsync<HintsSynced>(new SyncHints(), SyncTimeout);
        var log = Akka.Event.Logging.GetLogger(node.System, nameof(HintStartup));
        foreach (var (peer, backlog) in _counters.Pending)
            log.Warning(HintEvents.HintsStay, backlog.Count, peer);
        log.Info(HintEvents.HintsAtStop, _counters);
    }

    /// <summary>Waits up to the limit; undelivered hints stay on disk.</summary>
    private async Task AskAsync<T>(object question, TimeSpan limit)
    {
        using var patience = new CancellationTokenSource(limit, node.Time);
        try
        {
            await _keeper.Ask<T>(question, patience.Token);
        }
        catch (OperationCanceledException)
        {
            // HandOverAsync logs what is left for each peer.
        }
    }
}
