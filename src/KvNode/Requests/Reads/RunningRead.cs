using System.Diagnostics.CodeAnalysis;
using KvMessages.Sampling;
using KvNode.Peers;

namespace KvNode.Requests;

/// <summary>The host of a <see cref="PlainRead"/>. It chooses the replicas when it is created.</summary>
internal sealed class RunningRead : RunningRequest, IReadHost
{
    private readonly DirectedRead? _directed;

    /// <summary>The ring from which the replicas were chosen.</summary>
    private HashRing _ring;

    /// <summary>The nodes to ask, in order; fewer than requested if the ring has shrunk.</summary>
    private Peer[] _replicas;

    /// <param name="directed">Null for a client's read.</param>
    public RunningRead(GetEntity request, IActorRef replyTo, Replication replication, DirectedRead? directed = null)
        : base(request, replyTo, replication)
    {
        _directed = directed;
        Renew();
    }

    public override bool IsDone => Read.IsDone;

    public Quorum Quorum { get; private set; }

    public ulong RingVersion => Replication.VersionOf(_ring);

    public ReplicationSettings Settings => Replication.Settings;

    public ExtraAsks Extra => Replication.Extra;

    public bool Insists => _directed is { Insists: true };

    public Version ExpectedHere => Quorum.Ack > 1 && _replicas[0] == Replication.Peers.Self
        ? Replication.CachedVersion(Request.Key)
        : Version.None;

    public long ExpiryTime => Replication.Clock.Expiry.Now;

    public TimeSpan OwnMedian => Replication.Peers.Self.ReadMedian;

    protected override string SpanName => "kv.read";

    protected override Awaiting Awaits => Awaiting.Replicas;

    protected override IReadOnlyList<IReplicaNode> Replicas => _replicas;

    private PlainRead Read => field ??= new PlainRead(this, Coordinator.Until);

    public TimeSpan Percentile95Of(int replica) => PeerAt(replica)?.ReadPercentile95 ?? TimeSpan.Zero;

    public string NameOf(int replica) => PeerAt(replica)?.Member.Address ?? "missing replica";

    public void Observe(Version seen) => Replication.Clock.TryObserve(seen);

    [MemberNotNull(nameof(_ring), nameof(_replicas))]
    public void Renew()
    {
        _ring = Replication.Ring;
        Quorum = Settings.QuorumOf(Request, _ring);
        _replicas = ReadOrder.Of(_ring.Owners(Request.Key.Partition, Quorum.From), Replication.Peers, _directed?.First);
    }

    public void ScheduleHedge(TimeSpan due) => Coordinator.Schedule(due, new HedgeDue());

    public void ScheduleDeadline() => Coordinator.Schedule(Coordinator.Until, Deadline.Passed);

    public void Ask(int round, int replica, ReplicaRequest request)
    {
        Unanswered = Unanswered.With(replica);
        Coordinator.Asks.Ask(PeerAt(replica), _ring, request, round, replica, Span);
    }

    public void Answer(ClientReply reply)
    {
        MarkAnswered();
        if (reply is Stored met && !Request.IsStep)
            Resolve(met);
        else
            ReplyTo.Tell(_directed is null ? reply : OutcomeOf(reply), Coordinator.Self);
    }

    protected override void Begin() => Read.Start();

    protected override bool PassToCore(object message)
    {
        switch (message)
        {
            case ReplicaAnswer answer:
                Read.OnAnswer(answer);
                return true;
            case HedgeDue:
                Read.OnHedgeDue();
                return true;
            case Deadline:
                Read.OnDeadline();
                return true;
            default:
                return false;
        }
    }

    /// <returns>Null if the ring has no node for this replica.</returns>
    private Peer? PeerAt(int replica) => replica < _replicas.Length ? _replicas[replica] : null;

    /// <summary>The final reply is no older than what this read has heard.</summary>
    private void Resolve(Stored met)
    {
        var replyTo = ReplyTo;
        var self = Coordinator.Self;
        var heard = _directed is null ? null : OutcomeOf(met);
        Replication.Intents.Finish(
            Request, met, Coordinator.Until,
            reply => replyTo.Tell(heard is null ? reply : heard with { Reply = reply }, self));
    }

    private ReadOutcome OutcomeOf(ClientReply reply) => ReadOutcome.Of(
        reply, Read.Newest,
        [.. _replicas.Where((_, replica) => Read.HasHeard(replica)).Select(peer => peer.Member.Ordinal)]);

    private sealed record HedgeDue;
}
