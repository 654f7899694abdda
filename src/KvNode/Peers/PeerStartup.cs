using KvMessages.Admin;
using KvMessages.Repair;
using KvNode.Clock;
using KvNode.Lifecycle;
using KvNode.Peers.Breaker;
using KvNode.Peers.Links;
using KvNode.Replica;
using KvNode.Replica.Journaling;

namespace KvNode.Peers;

/// <summary>
/// Connects this node with the others, in three steps: it learns who they are, serves them, and greets them. Read
/// <see cref="Peer"/> next, then <see cref="PeerLink"/>.
/// </summary>
internal sealed class PeerStartup
{
    private readonly NodeContext _node;
    private readonly HybridClock _clock;
    private readonly PeerLinks _links;

    public PeerStartup(NodeContext node, HealthSettings settings, HashRing ring, RingMember self, HybridClock clock)
    {
        _node = node;
        _clock = clock;
        _links = new PeerLinks(node, settings.MaxBytesInFlight, new ParcelClock(clock, () => Table!.Ring.Name));
        var answers = Durations.Histogram(
            node.Meter, "kv.replica.request.duration", "Duration of a request to a replica, by peer.");
        Table = new PeerTable(ring, self, member => new Peer(
            member, settings, node.Time, _links.ReplicasAt, refusal: member == self ? static () => null : WhyApart)
        {
            Answers = answers,
            Shortages = node.Shortages,
        })
        {
            HasHeardNoPeer = () => clock.IsApart && !clock.Comparison.IsMade,
            FollowerLag = new(node.Time),
        };
    }

    public PeerTable Table { get; }

    /// <summary>Opens this node's replicas to requests.</summary>
    /// <param name="gossiper">Is told of nodes that work with another ring.</param>
    /// <param name="pages">Answers for ranges.</param>
    /// <param name="trees">Answers for hash trees.</param>
    /// <param name="store">Its journal answers the requests for changes.</param>
    /// <param name="detector">Knows which peers have been heard.</param>
    /// <param name="refusal">See <see cref="RingFence.Refusal"/>.</param>
    public void Serve(
        IActorRef gossiper, IActorRef replicas, IActorRef pages, IActorRef trees, LocalReplica store,
        IRollbackDetector detector, Func<HashRing, ReplicaRequest, ReplicaFailed?> refusal)
    {
        var askers = new HeardAskers(Table, detector);
        var gate = store.Gate?.Before(ServerOf);
        _links.Serve(
            new RingFence(Table, gossiper, MustWait, GateOrServerOf) { Refusal = refusal, Replicas = replicas });

        bool MustWait(Address asker) => _clock.IsApart || askers.MustWait(asker);

        IActorRef GateOrServerOf(ReplicaRequest request) =>
            gate is not null && SyncGate.Vouches(request) ? gate : ServerOf(request);

        IActorRef ServerOf(ReplicaRequest request) => request switch
        {
            ScanPage => pages,
            TreeRequest => trees,
            ReadChanges => store.Journal,
            _ => replicas,
        };
    }

    /// <summary>Done when the reachable peers know that this node is up.</summary>
    /// <param name="common">The settings that should be the same on all nodes.</param>
    /// <exception cref="IOException">The <see cref="ReleaseGate"/> refuses a member.</exception>
    public async Task GreetAsync(
        PeerSettings settings, IReadOnlyDictionary<string, string> common, IRollbackDetector detector)
    {
        var greeted = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var clocks = new ClockMonitor(
            _clock, _node.Time, Table, settings.SilentAfter,
            reason => _node.Status.Set("clock", reason is null ? null : new Refusal(reason, OnlyWrites: true)),
            Akka.Event.Logging.GetLogger(_node.System, typeof(PeerMonitor)));
        var monitor = Props.Create(() => new PeerMonitor(_node, settings, common, Table, clocks, detector, greeted));
        _node.System.ActorOf(monitor, PeerMonitor.Name);
        await greeted.Task;
        var ring = Table.Ring;
        Table.Gate.ThrowIfRefused(ring.Members.Where(member => !ring.IsDead(member)).Select(member => member.Address));
    }

    /// <summary>Why this node must not ask even healthy peers yet; null when it may.</summary>
    private string? WhyApart() => !_clock.IsApart ? null
        : _clock.Comparison.IsMade ? "the coordinator is still restamping provisional writes"
        : Peer.NoPeerHeard;
}
