using Akka.Event;
using Akka.Remote;
using KvMessages.Peer;
using KvNode.Lifecycle;
using KvNode.Peers.Health;

namespace KvNode.Peers;

/// <summary>
/// Tracks which peers are up. It greets them all at the start, so that they know this node is back, then probes each by
/// its <see cref="ProbeSchedule"/>, notes broken connections and closes dead ones. It records its findings in the
/// <see cref="Peer"/>s, which the coordinators read.
/// </summary>
/// <param name="common">The settings that should be the same on all nodes.</param>
/// <param name="clocks">Outlives the actor: without its readings, the clock would be provisional again.</param>
/// <param name="settled">Done when the <see cref="Greeting"/> is over.</param>
internal sealed class PeerMonitor(
    NodeContext node, PeerSettings settings, IReadOnlyDictionary<string, string> common, PeerTable peers,
    ClockMonitor clocks, IRollbackDetector detector, TaskCompletionSource settled) : UntypedActor, IWithTimers
{
    public const string Name = "peers";

    private readonly ILoggingAdapter _log = Context.GetLogger();
    private readonly PeerHello _hello = new(node.Remoting.Address, node.Remoting.Run);
    private readonly PeerAlive _alive = new(node.Remoting.Address, node.Remoting.Run);
    private readonly SettingsMonitor _settings = new(common, Context.GetLogger());
    private readonly PeerConnections _connections = new(node.Remoting.LongestDial + settings.SilentAfter, node.Time);
    private readonly Dictionary<Peer, IActorRef> _monitors = [];
    private readonly ProbePlan _plan = new(settings, peers, detector);
    private readonly Dictionary<Peer, ulong> _incarnations = [];
    private readonly OwnLatency _latency = new();

    /// <summary>Nodes outside the ring that the log has already warned about.</summary>
    private readonly HashSet<string> _strangers = [];

    private readonly Greeting _greeting =
        new(node, [.. peers.Others], settings.HelloTimeout, Context.GetLogger(), settled);

    private PollTimer _polls = null!;

    public ITimerScheduler Timers { get; set; } = null!;

    private TimeSpan Now => node.Time.GetElapsedTime(0);

    /// <summary>A target judges expiry for other nodes' clients, so it must be sure of the time.</summary>
    private TimeSpan? ForwardClock =>
        node.Status.HasStarted && clocks.IsConfirmed ? node.System.Scheduler.MonotonicClock : null;

    private PeerAlive Alive => _alive with
    {
        Settings = _settings.Text,
        Faults = peers.Self.Faults,
        ForwardClock = ForwardClock,
        Latency = _latency.Announced,
    };

    protected override void PreStart()
    {
        Context.System.EventStream.Subscribe(Self, typeof(RemotingLifecycleEvent));
        _polls = new PollTimer(settings, node.Time, Timers, Self);
        peers.Changed += _polls.Notify;
        detector.Advanced += _polls.Notify;
        _greeting.Check();
        foreach (var peer in peers.Others)
        {
            peer.Listen();
            Probe(peer);
        }

        _polls.Start();
        Timers.StartSingleTimer(nameof(HelloTimeout), new HelloTimeout(), settings.HelloTimeout);
    }

    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case PeerHello hello:
                Answer(hello);
                break;
            case PeerAlive alive:
                Hear(alive);
                break;
            case PollTimer.Due:
                Poll();
                break;
            case PollTimer.Changed:
                _polls.Resume();
                break;
            case HelloTimeout:
                _greeting.TimeOut();
                break;
            case ProbePeer probe:
                if (peers.FindOther(probe.Node) is { } peer)
                    Probe(peer);
                break;
            case DisassociatedEvent broken:
                Lost(broken.RemoteAddress, "the connection was closed");
                break;
            case AssociationErrorEvent error:
                Lost(error.RemoteAddress, $"cannot be reached: {error.Cause.Message}");
                break;
            case QuarantinedEvent quarantined:
                Lost(quarantined.Address, "quarantined by Akka.Remote");
                break;
            case ThisActorSystemQuarantinedEvent refused:
                LeaveQuarantine(refused);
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
        peers.Changed -= _polls.Notify;
        detector.Advanced -= _polls.Notify;
        // The peers learn of the last commits, and so can tell a copy that lacks them.
        foreach (var peer in peers.Others.Where(peer => peer.State != HealthState.Open))
            Probe(peer);
    }

    /// <summary>
    /// A peer that gets a late handshake of this node's previous run takes this run for the outdated one. That lasts
    /// until one of the two has a new actor system. The restart waits for the end of the start, which it would fail.
    /// </summary>
    private void LeaveQuarantine(ThisActorSystemQuarantinedEvent refused)
    {
        if (node.Status.IsStarting)
        {
            Timers.StartSingleTimer(nameof(LeaveQuarantine), refused, settings.ProbeInterval);
            return;
        }

        var refuser = $"{refused.RemoteAddress.Host}:{refused.RemoteAddress.Port}";
        _log.Warning(PeerEvents.NodeQuarantined, refuser);
        node.Stop.Restart(node.Time);
    }

    private void Answer(PeerHello hello)
    {
        detector.Hear(hello.Node, hello.Own, hello.Seen);
        Heard(hello, isAnswer: false);
        // An echo may be older than the failure that has opened the breaker, so only a real answer closes that.
        if (hello.Answer is not null && peers.FindOther(hello.Node) is { State: HealthState.Closed } peer)
            HearEcho(peer, hello);
        var alive = Alive with { Own = detector.OwnFor(hello.Node), Seen = detector.SeenOf(hello.Node) };
        Sender.Tell(clocks.Answer(alive, hello), Self);
    }

    private void HearEcho(Peer peer, PeerHello hello)
    {
        if (clocks.AnswerIn(hello) is { } answer)
        {
            Hear(answer);
            _plan.Of(peer).Echoed(Now);
        }
        else if (peer.Member.Ordinal < peers.Self.Member.Ordinal)
        {
            // The probes have crossed, and would cross again each time unless one side gave way.
            _plan.Of(peer).GiveWay();
        }
    }

    private void Hear(PeerAlive alive)
    {
        detector.Hear(alive.Node, alive.Own, alive.Seen);
        peers.FindOther(alive.Node)?.Faults = alive.Faults;
        Heard(alive, isAnswer: true);
        peers.FindOther(alive.Node)?.Offer = ForwardOffer.In(alive, node.System.Scheduler.MonotonicClock);
        clocks.Hear(alive);
        _settings.Hear(alive);
        if (clocks.HasJump)
            _polls.Resume();
    }

    /// <param name="isAnswer">
    /// Only an answer proves that the peer hears this node. If the link works one way only, every request times out.
    /// </param>
    private void Heard(PeerMessage message, bool isAnswer)
    {
        if (peers.FindOther(message.Node) is not { } peer)
        {
            if (_strangers.Add(message.Node))
                _log.Warning(PeerEvents.PeerUnknown, message.Node);
            // This node may have lost its data folder, and with it the ring that the stranger knows it from.
            Context.System.EventStream.Publish(new MetOtherRing(Sender.Path.Address));
            return;
        }

        var isKnown = _incarnations.TryGetValue(peer, out var before);
        if (isKnown && before == message.Incarnation)
        {
            if (isAnswer)
                RecordAnswer(peer, message.Node);
        }
        else
        {
            _log.Info(PeerEvents.PeerUp, message.Node);
            _incarnations[peer] = message.Incarnation;
            // Requests to the peer's previous run will never be answered.
            if (isKnown)
                peer.Lost("restarted before answering");
            peer.Restored();
            // Measure the peer's clock before anything is written to it.
            if (!isAnswer)
                Probe(peer);
        }

        // A hello may overtake the answer, without which this node asks no peer.
        if (isAnswer)
            _greeting.Heard(peer);
    }

    private void RecordAnswer(Peer peer, string address)
    {
        var isBack = peer.RecordProbe();
        if (isBack)
            _log.Info(PeerEvents.PeerBack, address);
    }

    private void Poll()
    {
        _polls.BeginPoll();
        var (reports, due) = (_plan.DueCommitReports(), _plan.Due(Now));
        var isIdle = settled.Task.IsCompleted && reports.Count == 0 && _plan.IsSettled(Now);
        peers.Self.FadeReads();
        _connections.BeginPoll();
        foreach (var peer in peers.Others)
        {
            if (_plan.Of(peer).IsSilent(Now, peer.Silence))
                MarkDown(peer, $"no response for {settings.SilentAfter.TotalMilliseconds} ms");
            peer.FadeReads();
            if (_connections.TryBeginRedial(peer))
                Disconnect(peer);
            if (reports.Contains(peer.Member) || due.Contains(peer))
                Probe(peer);
        }

        clocks.Poll();
        _latency.Sample(clocks.RoundTrips, node.Commits.Latest);
        peers.Self.Offer = ForwardOffer.In(Alive, node.System.Scheduler.MonotonicClock);
        _greeting.Check();
        _polls.EndPoll(isIdle && clocks.Agree ? _plan.Rest(Now) : null);
    }

    private void Lost(Address address, string reason)
    {
        if (FindOther(address) is not { } peer)
            return;
        _connections.Changed(peer);
        // The peer may have reconnected already, so probe now rather than at the next tick. Probe only once: remoting
        // redials a peer that has restarted before, and is down now, for every message.
        var wasUp = MarkDown(peer, reason);
        if (wasUp)
            Probe(peer);
    }

    /// <summary>False when the peer was already known to be down.</summary>
    private bool MarkDown(Peer peer, string reason)
    {
        var isNews = peer.Lost(reason);
        if (isNews)
            _log.Warning(PeerEvents.PeerDown, peer.Member.Address, reason);
        _greeting.StopAwaiting(peer);
        return isNews;
    }

    private Peer? FindOther(Address address) => peers.FindOther($"{address.Host}:{address.Port}");

    private void Disconnect(Peer peer)
    {
        _log.Warning(PeerEvents.PeerRedialled, peer.Member.Address, _connections.RedialAfter.TotalMilliseconds);
        node.Remoting.Disconnect(peer.Member.Address);
    }

    private void Probe(Peer peer)
    {
        var address = peer.Member.Address;
        if (!_monitors.TryGetValue(peer, out var monitor))
            _monitors[peer] = monitor = node.Remoting.Resolve(address, Name);
        var hello = _hello with { Own = detector.OwnFor(address), Seen = detector.SeenOf(address) };
        _plan.Of(peer).Sent(Now, peer.Silence, hello.Own);
        monitor.Tell(clocks.Ask(peer, hello, Alive), Self);
    }

    private sealed record HelloTimeout;
}

/// <summary>Asks the <see cref="PeerMonitor"/> to probe a peer now. Only its own answer counts, not hearsay.</summary>
/// <param name="Node">Its name in the ring.</param>
internal sealed record ProbePeer(string Node);
