using Akka.Actor;
using Akka.Event;
using Akka.Remote;
using KvMessages.Peer;
using KvNode.Logging;

namespace KvNode.Peers;

/// <summary>
/// Knows which peers are up. Says hello to all of them at the start, so that they know that this node is back; probes
/// each at a steady pace; takes note of connections that break, and breaks those that lead nowhere. What it learns goes
/// to the <see cref="Peer"/>s, from which the coordinators work.
/// </summary>
internal sealed class PeerMonitor : UntypedActor
{
    public const string Name = "peers";

    private readonly PeerMonitorPlan _plan;
    private readonly ILoggingAdapter _log = Context.GetLogger();
    private readonly PeerHello _hello;
    private readonly PeerAlive _alive;
    private readonly ClockWatch _clocks;
    private readonly PeerConnections _connections;
    private readonly Dictionary<Peer, IActorRef> _monitors = [];
    private readonly Dictionary<Peer, ulong> _incarnations = [];

    /// <summary>Nodes of other rings that were warned of.</summary>
    private readonly HashSet<string> _strangers = [];

    /// <summary>Peers that have neither answered the first hello nor are known to be down.</summary>
    private readonly HashSet<Peer> _unsettled;

    private ICancelable? _tick;
    private ICancelable? _helloTimeout;

    internal PeerMonitor(PeerMonitorPlan plan)
    {
        _plan = plan;
        var self = plan.Peers.Self.Member.Address;
        _hello = new PeerHello(self, plan.Incarnation);
        _alive = new PeerAlive(self, plan.Incarnation);
        _clocks = new ClockWatch(
            plan.Clock, plan.Time, plan.Peers, plan.Settings.SilentAfter, plan.SetClockRefusal, _log);
        _connections = new PeerConnections(plan.RedialAfter, plan.Time);
        _unsettled = [.. plan.Peers.Others];
    }

    public static Props Props(PeerMonitorPlan plan) => Akka.Actor.Props.CreateBy(plan);

    protected override void PreStart()
    {
        Context.System.EventStream.Subscribe(Self, typeof(RemotingLifecycleEvent));
        Settle();
        foreach (var peer in _plan.Peers.Others)
        {
            peer.Listen();
            Probe(peer);
        }

        var scheduler = Context.System.Scheduler;
        var interval = _plan.Settings.ProbeInterval;
        _tick = scheduler.ScheduleTellRepeatedlyCancelable(interval, interval, Self, Tick.Instance, Self);
        _helloTimeout =
            scheduler.ScheduleTellOnceCancelable(_plan.Settings.HelloTimeout, Self, HelloTimeout.Instance, Self);
    }

    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case PeerHello hello:
                Heard(hello, isAnswer: false);
                Sender.Tell(_clocks.Answer(_alive, hello), Self);
                break;
            case PeerAlive alive:
                Heard(alive, isAnswer: true);
                _clocks.Hear(alive);
                break;
            case Tick:
                Look();
                break;
            case HelloTimeout:
                _unsettled.Clear();
                Settle();
                break;
            case LookAtPeer look:
                if (_plan.Peers.FindOther(look.Node) is { } peer)
                    Probe(peer);
                break;
            case DisassociatedEvent broken:
                Lost(broken.RemoteAddress, "the connection was closed");
                break;
            case AssociationErrorEvent error:
                Lost(error.RemoteAddress, $"cannot be reached: {error.Cause.Message}");
                break;
            case QuarantinedEvent quarantined:
                Lost(quarantined.Address, "is in quarantine");
                break;
            case ThisActorSystemQuarantinedEvent refused:
                // Nothing passes between the two until one of them has a new run, and the other one is in good health.
                var refuser = $"{refused.RemoteAddress.Host}:{refused.RemoteAddress.Port}";
                _log.Error(LogTexts.NodeQuarantined, refuser);
                _ = _plan.EndNode();
                break;
            case AssociatedEvent made:
                if (FindOther(made.RemoteAddress) is { } connected)
                    _connections.Changed(connected);
                break;
            case RemotingLifecycleEvent:
                break;
            default:
                Unhandled(message);
                break;
        }
    }

    protected override void PostStop()
    {
        _tick?.Cancel();
        _helloTimeout?.Cancel();
    }

    /// <param name="isAnswer">
    /// Only that says that the peer hears this node. One that is heard and does not answer would let all questions time
    /// out.
    /// </param>
    private void Heard(PeerMessage message, bool isAnswer)
    {
        if (_plan.Peers.FindOther(message.Node) is not { } peer)
        {
            if (_strangers.Add(message.Node))
                _log.Warning(LogTexts.PeerUnknown, message.Node);
            return;
        }

        var isKnown = _incarnations.TryGetValue(peer, out var before);
        if (isKnown && before == message.Incarnation)
        {
            if (isAnswer && peer.Probed())
                _log.Info(LogTexts.PeerBack, message.Node);
        }
        else
        {
            _log.Info(LogTexts.PeerUp, message.Node);
            _incarnations[peer] = message.Incarnation;
            // What the run before was asked, nobody will answer.
            if (isKnown)
                peer.Lost("was restarted");
            peer.Restored();
            // So that its clock is known before anybody writes to it.
            if (!isAnswer)
                Probe(peer);
        }

        _unsettled.Remove(peer);
        Settle();
    }

    private void Look()
    {
        _plan.Peers.Self.FadeReads();
        _connections.BeginLook();
        foreach (var peer in _plan.Peers.Others)
        {
            if (peer.Silence > _plan.Settings.SilentAfter)
                Lost(peer, $"was not heard for {_plan.Settings.SilentAfter.TotalMilliseconds} ms");
            else
                peer.CountSlow(_plan.SlowAfter);
            peer.FadeReads();
            if (_connections.IsStale(peer))
                Disconnect(peer);
            Probe(peer);
        }

        _clocks.Look();
    }

    private void Lost(Address address, string reason)
    {
        if (FindOther(address) is not { } peer)
            return;
        _connections.Changed(peer);
        // It may have another connection already, or be back this moment: ask at once rather than at the next tick.
        // Only once: remoting dials a peer that was restarted before, and is down now, as often as it is asked.
        if (Lost(peer, reason))
            Probe(peer);
    }

    /// <summary>False when it was known to be down.</summary>
    private bool Lost(Peer peer, string reason)
    {
        var isNews = peer.Lost(reason);
        if (isNews)
            _log.Warning(LogTexts.PeerDown, peer.Member.Address, reason);
        _unsettled.Remove(peer);
        Settle();
        return isNews;
    }

    private Peer? FindOther(Address address) => _plan.Peers.FindOther($"{address.Host}:{address.Port}");

    private void Disconnect(Peer peer)
    {
        _log.Warning(LogTexts.PeerRedialled, peer.Member.Address, _plan.RedialAfter.TotalMilliseconds);
        _plan.Disconnect(peer.Member);
    }

    private void Probe(Peer peer)
    {
        if (!_monitors.TryGetValue(peer, out var monitor))
            _monitors[peer] = monitor = _plan.MonitorOf(peer.Member);
        monitor.Tell(_clocks.Ask(_hello), Self);
    }

    private void Settle()
    {
        if (_unsettled.Count == 0)
            _plan.Settled.TrySetResult();
    }

    private sealed class Tick : INoSerializationVerificationNeeded
    {
        public static readonly Tick Instance = new();
    }

    private sealed class HelloTimeout : INoSerializationVerificationNeeded
    {
        public static readonly HelloTimeout Instance = new();
    }
}
