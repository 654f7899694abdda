using Akka;
using Akka.Actor;
using Akka.Cluster;
using Akka.Configuration;
using Akka.Event;
using KvMessages.Peer;
using KvNode.Lifecycle;
using KvNode.Peers;

namespace KvNode.Membership;

/// <summary>
/// Keeps this node in one cluster with the nodes of the ring that it reaches. It works in the background, and nothing
/// waits for it. It finds the others through the ring, so no seed nodes are configured.
/// </summary>
/// <param name="akka">The configuration that the node's own actor system was made from.</param>
internal sealed class ClusterKeeper(NodeContext node, MembershipSettings settings, Config akka, PeerTable peers)
    : UntypedActor, IWithTimers
{
    public const string Name = "cluster";

    /// <summary>Forming a cluster waits until the peers have had time to answer. Abandoning one takes several checks in
    /// a row, because news of a change takes a moment.</summary>
    private const int LooksToForm = 2;
    private const int LooksToRejoin = 3;

    private readonly ILoggingAdapter _log = Context.GetLogger();
    private readonly Dictionary<string, (PeerCluster Said, int Look)> _heard = [];
    private readonly IActorRef _monitor = node.Remoting.Resolve(node.Remoting.Address, PeerMonitor.Name);
    private ClusterSystem? _system;
    private string? _joining;
    private IActorRef? _leaver;
    private int _look;
    private int _alone;
    private int _doubts;

    public ITimerScheduler Timers { get; set; } = null!;

    protected override void PreStart() =>
        Timers.StartPeriodicTimer(Name, Due.Instance, settings.StartDelay, settings.LookInterval);

    protected override void OnReceive(object message)
    {
        switch (message)
        {
            // A ring of one needs no cluster.
            case Due when _leaver is null && !peers.Others.IsEmpty:
                Look();
                break;
            case PeerCluster said:
                Hear(said);
                break;
            case ClusterEvent.ReachabilityEvent news:
                foreach (var peer in news.Member.Roles)
                    _monitor.Tell(new LookAtPeer(peer), Self);
                break;
            case ClusterEvent.IMemberEvent:
                _system?.DownFormerMembers();
                break;
            case ClusterView.Get:
                Sender.Tell(new ClusterView(_system?.Cluster, WhyWithoutCluster()), Self);
                break;
            case SystemEnded:
                _system = null;
                _leaver?.Tell(Done.Instance, Self);
                break;
            case Leave:
                _leaver = Sender;
                if (_system is null)
                    Sender.Tell(Done.Instance, Self);
                _system?.Leave();
                break;
            case Due:
                break;
            default:
                Unhandled(message);
                break;
        }
    }

    protected override void PostStop() => _system?.Abandon();

    private void Look()
    {
        _look++;
        if (_system is null)
        {
            var self = Self;
            _system = ClusterSystem.Start(node, settings, akka, () => self.Tell(new SystemEnded(), ActorRefs.NoSender));
            _system.Subscribe(Self);
            (_joining, _alone, _doubts) = (null, 0, 0);
        }

        var own = _system.Look();
        _alone = own.Own.Members == 0 ? _alone + 1 : 0;
        var step = Step(own);
        _doubts = step is Rejoin ? _doubts + 1 : 0;
        if (step is Form && _alone > LooksToForm)
            _system.Join(_system.Address);
        else if (_doubts == LooksToRejoin)
            Rejoin(own);
        foreach (var peer in peers.Others.Select(peer => peer.Member))
        {
            if (!IsWithUs(own, peer.Address))
                node.Remoting.Resolve(peer.Address, Name).Tell(Say(own, peer.Address, wantsAnswer: true), Self);
        }
    }

    private void Hear(PeerCluster said)
    {
        _heard[said.Node] = (said, _look);
        if (_system is null)
            return;
        var own = _system.Look();
        if (said.WantsAnswer)
            Sender.Tell(Say(own, said.Node, wantsAnswer: false), Self);
        // Join an existing cluster at once. Forming a new one is left to the next check.
        if (_leaver is null && Step(own) is Join(var address) && address != _joining)
        {
            _joining = address;
            _system.Join(address);
        }
    }

    private string? WhyWithoutCluster()
    {
        if (_system is { IsMember: true })
            return null;
        return peers.Others.IsEmpty
            ? "this node is alone in its ring, and in no cluster"
            : "this node is in no cluster yet: it looks for one "
                + $"{settings.StartDelay.TotalSeconds} s after its start";
    }

    private void Rejoin(ClusterChoice own)
    {
        _log.Warning(MembershipEvents.ClusterGivenUp, own.Own.Members);
        _system!.Abandon();
    }

    private ClusterStep Step(ClusterChoice own) =>
        own.Next([.. _heard.Values.Where(heard => _look - heard.Look <= 1).Select(heard => heard.Said)]);

    private bool IsWithUs(ClusterChoice own, string peer) =>
        _heard.TryGetValue(peer, out var heard) && own.IsWithUs(heard.Said);

    private PeerCluster Say(ClusterChoice own, string receiver, bool wantsAnswer) => new(
        own.Node, node.Remoting.Run, _system!.Address, own.Own.Members, own.Own.Leader,
        _heard.TryGetValue(receiver, out var heard) && own.Addresses.Contains(heard.Said.Seat), wantsAnswer);

    /// <summary>The node stops. Answered with <see cref="Done"/> when it has left its cluster.</summary>
    internal sealed class Leave : INoSerializationVerificationNeeded
    {
        public static readonly Leave Instance = new();
    }

    private sealed record SystemEnded : INoSerializationVerificationNeeded;

    private sealed class Due : INoSerializationVerificationNeeded
    {
        public static readonly Due Instance = new();
    }
}
