using Akka.Event;
using Akka.Remote;
using KvMessages.Peer;
using KvNode.Lifecycle;
using KvNode.Peers.Breaker;

namespace KvNode.Peers;

/// <summary>
/// Exchanges probes with the peers. It greets them all at the start, so that they know this node is back, and then
/// probes each by its <see cref="ProbeSchedule"/>. <see cref="PeerLiveness"/> decides which of them are up.
/// </summary>
/// <param name="common">The settings that should be the same on all nodes.</param>
/// <param name="clocks">Outlives the actor: without its readings, the clock would be provisional again.</param>
/// <param name="settled">Done when the <see cref="Greeting"/> is over.</param>
internal sealed class PeerMonitor(
    NodeContext node, PeerSettings settings, IReadOnlyDictionary<string, string> common, PeerTable peers,
    ClockMonitor clocks, IRollbackDetector detector, TaskCompletionSource settled) : UntypedActor, IWithTimers
{
    public const string Name = "peers";

    /// <summary>Probes are stamped in milliseconds, and must differ from those that were sent before a pause.</summary>
    private static readonly TimeSpan AfterStep = TimeSpan.FromMilliseconds(2);

    private readonly ILoggingAdapter _log = Context.GetLogger();
    private readonly PeerHello _hello = new(node.Remoting.Address, node.Remoting.Run);
    private readonly PeerAlive _alive = new(node.Remoting.Address, node.Remoting.Run);
    private readonly SettingsMonitor _settings = new(common, Context.GetLogger());
    private readonly Dictionary<Peer, IActorRef> _monitors = [];
    private readonly ProbePlan _plan = new(settings, peers, detector);
    private readonly OwnLatency _latency = new();

    private readonly Greeting _greeting =
        new(node, [.. peers.Others], settings.HelloTimeout, Context.GetLogger(), settled);

    private PollTimer _polls = null!;
    private PeerLiveness _liveness = null!;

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
        Profile = node.Status.Profile,
    };

    protected override void PreStart()
    {
        Context.System.EventStream.Subscribe(Self, typeof(RemotingLifecycleEvent));
        _polls = new PollTimer(settings, node.Time, Timers, Self);
        _liveness = new PeerLiveness(node, settings, peers, _greeting, _log, Probe);
        peers.Changed += _polls.Notify;
        detector.Advanced += _polls.Notify;
        clocks.Steps.Raised += _polls.PollNow;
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
            case PeerMessage heard when !peers.Gate.TryAdmit(heard.Node, heard.Protocol):
                _liveness.Refuse(heard.Node, $"it {ReleaseGate.Refusal}");
                break;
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
            case RereadClocks:
                clocks.Outdated.ToList().ForEach(Probe);
                break;
            case HelloTimeout:
                _greeting.TimeOut();
                break;
            case ProbePeer probe:
                if (peers.FindOther(probe.Node) is { } peer)
                    Probe(peer);
                break;
            case ThisActorSystemQuarantinedEvent refused:
                LeaveQuarantine(refused);
                break;
            case RemotingLifecycleEvent change:
                _liveness.OnConnection(change);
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
        clocks.Steps.Raised -= _polls.PollNow;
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
        _liveness.Heard(hello, Sender, isAnswer: false);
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
            Hear(answer, echoed: hello.Answer!.AskedAt);
            _plan.Of(peer).Echoed(Now);
        }
        else if (peer.Member.Ordinal < peers.Self.Member.Ordinal)
        {
            // The probes have crossed, and would cross again each time unless one side gave way.
            _plan.Of(peer).GiveWay();
        }
    }

    private void Hear(PeerAlive alive, long? echoed = null)
    {
        detector.Hear(alive.Node, alive.Own, alive.Seen);
        peers.FindOther(alive.Node)?.Faults = alive.Faults;
        _liveness.Heard(alive, Sender, isAnswer: true);
        peers.FindOther(alive.Node)?.Offer = ForwardOffer.In(alive, node.System.Scheduler.MonotonicClock);
        clocks.Hear(alive, echoed);
        _settings.Hear(alive);
        peers.Profiles.Hear(alive);
        if (clocks.HasFoundStep)
            _polls.Resume();
    }

    private void Poll()
    {
        _polls.BeginPoll();
        var reports = _plan.DueCommitReports();
        var due = _plan.Due(Now);
        var isIdle = settled.Task.IsCompleted && reports.Count == 0 && _plan.IsSettled(Now);
        peers.Self.FadeReads();
        _liveness.BeginPoll();
        foreach (var peer in peers.Others)
        {
            _liveness.Check(peer, isOverdue: _plan.Of(peer).IsSilent(Now, peer.Silence));
            peer.FadeReads();
            if (reports.Contains(peer.Member) || due.Contains(peer))
                Probe(peer);
        }

        clocks.Poll();
        if (clocks.Outdated.Any())
            Timers.StartSingleTimer(nameof(RereadClocks), new RereadClocks(), AfterStep);
        _latency.Sample(clocks.RoundTrips, node.Commits.Latest);
        peers.Self.Offer = ForwardOffer.In(Alive, node.System.Scheduler.MonotonicClock);
        _greeting.Check();
        _polls.EndPoll(isIdle && clocks.Agree ? _plan.Rest(Now) : null);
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

    private sealed record RereadClocks;
}

/// <summary>Asks the <see cref="PeerMonitor"/> to probe a peer now. Only its own answer counts, not hearsay.</summary>
/// <param name="Node">Its name in the ring.</param>
internal sealed record ProbePeer(string Node);
