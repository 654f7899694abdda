using Akka.Event;
using KvMessages.Peer;
using KvNode.Lifecycle;
using KvNode.Peers;
using KvNode.Peers.Breaker;
using KvNode.Requests;

namespace KvNode.Hints;

/// <summary>
/// Parent of the hint store and the deliveries. While hints are pending, it starts a <see cref="HintDelivery"/> for
/// each reachable peer that has some. A starting peer asks for its hints, and is told when it has them all. It
/// also gives the peers their <see cref="HintTurns"/> to deliver to this node.
/// </summary>
/// <param name="store">Makes the <see cref="HintStore"/>. Null = this node keeps no hints.</param>
internal sealed class HandoffManager(
    Replication replication, IRemoting remoting, HintSettings settings, HintCounters counters, Props? store)
    : UntypedActor, IWithTimers
{
    public const string Name = "hints";

    private static readonly TimeSpan PollEvery = TimeSpan.FromMilliseconds(100);

    private readonly ILoggingAdapter _log = Context.GetLogger();
    private readonly Dictionary<Peer, HandoffState> _handoffs = [];
    private readonly HintTurns _turns = new();
    private readonly IActorRef _self = Context.Self;
    private IActorRef _store = ActorRefs.Nobody;

    /// <summary>The actor that waits for the final deliveries; null until the node stops.</summary>
    private IActorRef? _lastAsker;

    public ITimerScheduler Timers { get; set; } = null!;

    protected override void PreStart()
    {
        if (store is null)
            return;
        counters.BacklogBegan += Wake;
        _store = Context.ActorOf(store, HintStore.Name);
        KeepPolling();
    }

    protected override SupervisorStrategy SupervisorStrategy() => new TreeStrategy();

    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case Poll when _lastAsker is null:
                PollAll();
                break;
            case Poll:
                break;
            case Backlog:
                KeepPolling();
                break;
            case DeliveryEnded ended:
                // One from before a restart may still report.
                if (_handoffs.TryGetValue(ended.Peer, out var running) && Sender.Equals(running.Delivery))
                    OnEnded(running, ended);
                break;
            case HintsPlease { WantsTurn: { } wantsTurn } applicant:
                PassTurns(applicant.Node, wantsTurn);
                break;
            case HintsDelivered turn:
                Handoffs().Find(handoff => handoff.Address == turn.Node)?.Delivery?.Tell(turn, Self);
                break;
            case HintsPlease please:
                OnAsked(Handoffs().Find(handoff => handoff.Address == please.Node));
                break;
            case HandOver:
                BeginHandOver();
                break;
            case SyncHints:
                _store.Forward(message);
                break;
            default:
                Unhandled(message);
                break;
        }
    }

    protected override void PostStop() => counters.BacklogBegan -= Wake;

    private void Wake() => _self.Tell(new Backlog(), ActorRefs.NoSender);

    private void KeepPolling()
    {
        if (!Timers.IsTimerActive(nameof(Poll)))
            Timers.StartPeriodicTimer(nameof(Poll), new Poll(), PollEvery);
    }

    private void PollAll()
    {
        var handoffs = Handoffs();
        handoffs.ForEach(Check);
        if (counters.HasPending || handoffs.Exists(handoff => handoff.Asker is not null))
            return;
        Timers.Cancel(nameof(Poll));
    }

    /// <summary>One state for each node of the ring, including this one: local writes can fail too.</summary>
    private List<HandoffState> Handoffs()
    {
        if (store is null)
            return [];
        List<HandoffState> handoffs = [];
        foreach (var peer in replication.Peers.Others.Append(replication.Peers.Self))
        {
            if (!_handoffs.TryGetValue(peer, out var handoff))
                _handoffs[peer] = handoff = new HandoffState(peer);
            handoffs.Add(handoff);
        }

        return handoffs;
    }

    private void Check(HandoffState handoff)
    {
        if (handoff.Delivery is not null)
            return;
        var isWaitedFor = handoff.Asker is not null;
        if (!isWaitedFor && counters.PendingFor(handoff.Address).Count == 0)
            return;
        if (handoff.Peer.State == HealthState.Open)
            handoff.WasAway = true;
        else if (replication.Time.GetElapsedTime(handoff.EndedAt) >= handoff.Pause)
            StartDelivery(handoff, isWaitedFor);
    }

    /// <summary>No lambda, which Akka would compile each time: a move starts ten deliveries a second.</summary>
    private void StartDelivery(HandoffState handoff, bool isUrgent) => handoff.Delivery =
        Context.ActorOf(Props.Create<HintDelivery>(replication, remoting, settings, handoff.Peer, _store, isUrgent));

    private void PassTurns(string node, bool wantsTurn)
    {
        var now = Context.System.Scheduler.MonotonicClock;
        var self = replication.Peers.Self.Member.Address;
        foreach (var (peer, hasTurn) in wantsTurn ? _turns.Ask(node, now) : _turns.Leave(node, now))
            remoting.Resolve(peer, Name).Tell(new HintsDelivered(self, 0) { HasTurn = hasTurn }, Self);
    }

    private void OnEnded(HandoffState handoff, DeliveryEnded ended)
    {
        handoff.End(ended.Delivered, isDrained: ended.Fault is null, replication.Time.GetTimestamp());
        if (ended.Fault is null)
            OnDrained(handoff);
        else if (handoff.WasAway || handoff.Asker is not null)
        {
            _log.Info(HintEvents.HintsInterrupted,
                handoff.Address, handoff.Delivered, counters.PendingFor(handoff.Address).Count, ended.Fault);
        }

        TellWhenHandedOver();
    }

    private void OnDrained(HandoffState handoff)
    {
        if (handoff.Delivered > 0 && (handoff.WasAway || handoff.Asker is not null))
        {
            _log.Info(HintEvents.HintsDrained, handoff.Address, handoff.Delivered, counters);
        }

        handoff.Asker?.Tell(new HintsDelivered(replication.Peers.Self.Member.Address, handoff.Delivered), Self);
        handoff.Drained();
    }

    /// <param name="handoff">Null when hints are off, or the asker is not in the ring.</param>
    private void OnAsked(HandoffState? handoff)
    {
        if (handoff is null)
        {
            Sender.Tell(new HintsDelivered(replication.Peers.Self.Member.Address, 0), Self);
            return;
        }

        handoff.Asker = Sender;
        KeepPolling();
        handoff.Delivery?.Tell(new Hurry(), Self);
        if (_lastAsker is null)
            Check(handoff);
    }

    private void BeginHandOver()
    {
        _lastAsker = Sender;
        foreach (var handoff in Handoffs())
        {
            handoff.Delivery?.Tell(new Hurry(), Self);
            // Deliver even if the counters show nothing: the last requests may have just buffered hints.
            if (handoff.Delivery is null && handoff.Peer.State != HealthState.Open)
                StartDelivery(handoff, isUrgent: true);
        }

        TellWhenHandedOver();
    }

    private void TellWhenHandedOver()
    {
        if (_lastAsker is { } asker && _handoffs.Values.All(handoff => handoff.Delivery is null))
            asker.Tell(new HandedOver(), Self);
    }

    private sealed record Backlog;

    private sealed record Poll;
}

/// <summary>The messages with which a <see cref="HandoffManager"/> hands over hints when its node stops.</summary>
internal closed record HandoffMessage;

/// <summary>Deliver as much as possible now: the node stops. The answer is <see cref="HandedOver"/>.</summary>
internal sealed record HandOver : HandoffMessage;

/// <summary>Nothing more can be delivered.</summary>
internal sealed record HandedOver : HandoffMessage;

/// <summary>Switches a <see cref="HintDelivery"/> to the highest rate, because a node is waiting for it.</summary>
internal sealed record Hurry : HandoffMessage;
