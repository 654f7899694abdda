using Akka.Actor;
using Akka.Event;
using KvMessages.Peer;
using KvNode.Logging;
using KvNode.Peers;
using KvNode.Peers.Health;

namespace KvNode.Hints;

/// <summary>
/// Parent of what keeps a node's hints and of what delivers them. Looks now and then which peers can be reached and
/// have something to get, and sends each of those a <see cref="HintDelivery"/>. A peer that has just started asks for
/// its hints, and is told when it has them all.
/// </summary>
internal sealed class HintKeeper : UntypedActor
{
    public const string Name = "hints";

    private static readonly TimeSpan LookEvery = TimeSpan.FromMilliseconds(100);

    private readonly HintKeeperPlan _plan;
    private readonly ILoggingAdapter _log = Context.GetLogger();
    private readonly Dictionary<Peer, HandoffState> _routes = [];
    private IActorRef _store = ActorRefs.Nobody;
    private ICancelable? _tick;

    /// <summary>Who waits for the end of the last deliveries: the node stops.</summary>
    private IActorRef? _lastAsker;

    internal HintKeeper(HintKeeperPlan plan)
    {
        _plan = plan;
    }

    public static Props Props(HintKeeperPlan plan) => Akka.Actor.Props.CreateBy(plan);

    protected override void PreStart()
    {
        if (_plan.Store is null)
            return;
        _store = Context.ActorOf(HintStore.Props(_plan.Store), HintStore.Name);
        _tick = Context.System.Scheduler.ScheduleTellRepeatedlyCancelable(
            LookEvery, LookEvery, Self, Look.Instance, Self);
    }

    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case Look when _lastAsker is null:
                foreach (var route in Routes())
                    LookAt(route);
                break;
            case Look:
                break;
            case DeliveryEnded ended:
                OnEnded(_routes[ended.Peer], ended);
                break;
            case HintsPlease please:
                OnAsked(Routes().Find(route => route.Address == please.Node));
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

    protected override void PostStop() => _tick?.Cancel();

    /// <summary>To the nodes of the present ring. This one's own replicas can fail, too.</summary>
    private List<HandoffState> Routes()
    {
        if (_plan.Store is null)
            return [];
        List<HandoffState> routes = [];
        foreach (var peer in _plan.Peers.Others.Append(_plan.Peers.Self))
        {
            if (!_routes.TryGetValue(peer, out var route))
                _routes[peer] = route = new HandoffState(peer);
            routes.Add(route);
        }

        return routes;
    }

    private void LookAt(HandoffState route)
    {
        if (route.Delivery is not null)
            return;
        var isWaitedFor = route.Asker is not null;
        if (!isWaitedFor && _plan.Counters.PendingFor(route.Address).Count == 0)
            return;
        if (route.Peer.State == HealthState.Open)
            route.WasAway = true;
        else if (_plan.Time.GetElapsedTime(route.EndedAt) >= route.Pause)
            Send(route, isWaitedFor);
    }

    private void Send(HandoffState route, bool isUrgent) => route.Delivery = Context.ActorOf(HintDelivery.Props(
        new HintDeliveryPlan(route.Peer, _store, _plan.Settings, _plan.Patience, _plan.Time, isUrgent)
        {
            Timed = _plan.Timed,
        }));

    private void OnEnded(HandoffState route, DeliveryEnded ended)
    {
        route.End(ended.Delivered, isDrained: ended.Fault is null, _plan.Time.GetTimestamp());
        if (ended.Fault is null)
            OnDrained(route);
        else if (route.WasAway || route.Asker is not null)
        {
            _log.Info(LogTexts.HintsInterrupted,
                route.Address, route.Delivered, _plan.Counters.PendingFor(route.Address).Count, ended.Fault);
        }

        TellWhenHandedOver();
    }

    private void OnDrained(HandoffState route)
    {
        if (route.Delivered > 0 && (route.WasAway || route.Asker is not null))
        {
            _log.Info(LogTexts.HintsDrained, route.Address, route.Delivered, _plan.Counters);
        }

        route.Asker?.Tell(new HintsDelivered(_plan.Peers.Self.Member.Address, route.Delivered), Self);
        route.Drained();
    }

    /// <param name="route">Null when nothing is ever kept for the one that asks.</param>
    private void OnAsked(HandoffState? route)
    {
        if (route is null)
        {
            Sender.Tell(new HintsDelivered(_plan.Peers.Self.Member.Address, 0), Self);
            return;
        }

        route.Asker = Sender;
        route.Delivery?.Tell(new Hurry(), Self);
        if (_lastAsker is null)
            LookAt(route);
    }

    private void BeginHandOver()
    {
        _lastAsker = Sender;
        foreach (var route in Routes())
        {
            route.Delivery?.Tell(new Hurry(), Self);
            // Also when nothing seems to be kept: the last requests may have left something a moment ago.
            if (route.Delivery is null && route.Peer.State != HealthState.Open)
                Send(route, isUrgent: true);
        }

        TellWhenHandedOver();
    }

    private void TellWhenHandedOver()
    {
        if (_lastAsker is { } asker && _routes.Values.All(route => route.Delivery is null))
            asker.Tell(new HandedOver(), Self);
    }

    private sealed record Look : INoSerializationVerificationNeeded
    {
        public static readonly Look Instance = new();
    }
}
