using KvMessages.Peer;
using KvNode.Peers;
using KvNode.Peers.Breaker;
using KvNode.Remoting;
using KvNode.Requests;

namespace KvNode.Transactions.Forwarding;

/// <summary>
/// Decides for each transaction of this node's clients whether it runs here, or on the node where its rivals meet.
/// Read <see cref="Rivalries"/> next, then <see cref="Forward"/> and <see cref="ForwardTarget"/>. Thread-safe.
/// </summary>
internal sealed class Forwarder(TransactionContext transactions, TransactionRunner runner)
{
    private readonly Replication _replication = transactions.Ballots.Replication;
    private readonly Lock _lock = new();
    private readonly Rivalries _rivalries = new();
    private ulong _forwards;

    public TransactionContext Transactions => transactions;

    public TimeSpan Now => transactions.Node.System.Scheduler.MonotonicClock;

    private RingMember Self => _replication.Peers.Self.Member;

    /// <summary>The bytes that a forward or its answer may have.</summary>
    private int Room => Math.Min(ForwardRules.MaxSize, transactions.Node.Remoting.MaxFrame - FrameSize.Overhead);

    public void Start(TransactionRequest request, IActorRef replyTo)
    {
        var client = new CountedReply(replyTo, transactions.Metrics);
        if (!TryForward(request, client))
            RunOwn(request, client, mayForward: true);
    }

    public bool HasTarget(TransactionRequest request) => TargetOf(request) is not null;

    /// <summary>For a transaction that has waited on this node, and has got a target meanwhile.</summary>
    public void ForwardOrRun(TransactionRequest request, IActorRef client)
    {
        if (!TryForward(request, client))
            RunOwn(request, client);
    }

    /// <summary>Looks for another node's intent in the reply to a step.</summary>
    public void Observe(ClientReply reply)
    {
        if (reply is Stored { Entry: { Intent: { } intent } entry }
            && intent.Slot / HiddenKeys.SlotsPerNode != Self.Ordinal)
            NoteRival(entry.Key);
    }

    /// <inheritdoc cref="Rivalries.NoteRival"/>
    public void NoteRival(Key key)
    {
        lock (_lock)
            _rivalries.NoteRival(key, Now);
    }

    public void RunOwn(TransactionRequest request, IActorRef client, bool mayForward = false)
    {
        lock (_lock)
            _rivalries.NoteOwn(request.Operations, Now);
        runner.Start(request, client, mayForward);
    }

    /// <summary>Runs another node's transaction. It is never forwarded again.</summary>
    /// <param name="replyTo">Makes the receiver of the reply, given the indexes of the contested operations.</param>
    public void RunForwarded(ulong origin, TransactionRequest request, Func<List<int>, IActorRef> replyTo)
    {
        List<int> contested;
        lock (_lock)
            contested = _rivalries.NoteForwarded(origin, request.Operations, Now);
        runner.Start(request, replyTo(contested), mayForward: false);
    }

    /// <returns>Null if this node runs the transaction.</returns>
    private Peer? TargetOf(TransactionRequest request)
    {
        int? home;
        lock (_lock)
            home = _rivalries.HomeOf(request.Operations, Now);
        if (home is not { } partition || ForwardTransaction.SizeOf(request.Operations) > Room / 2)
            return null;
        var ring = _replication.Ring;
        var count = Math.Max(ForwardRules.MinCandidates, _replication.Settings.ReplicasIn(ring));
        var candidates = ring.Owners(partition, count);
        return ForwardRules.TargetOf(candidates, Self, OfferOf) is { } member ? _replication.Peers[member] : null;
    }

    private bool TryForward(TransactionRequest request, IActorRef client)
    {
        if (TargetOf(request) is not { Offer: { } offer } target)
            return false;
        var isSent = new Forward(this, target, request, client).TrySend(new ForwardTransaction(request.Operations)
        {
            Origin = ((ulong)(uint)Self.Ordinal << 32) | transactions.Node.Remoting.Run,
            Number = Interlocked.Increment(ref _forwards),
            TargetRun = offer.Run,
            Until = Now + ForwardRules.TimeoutAtTarget(request.Timeout) + offer.ClockAhead,
            MaxResultSize = Math.Min(request.MaxResultSize, Room - ForwardTransaction.SizeOf(request.Operations)),
            Ring = _replication.Ring.Version,
        });
        // The target tells nothing of its waits. But only rivals make a transaction go there.
        if (isSent)
            request.Trail.ReportBusyKey(request.Timeout);
        return isSent;
    }

    private ForwardOffer? OfferOf(RingMember member) =>
        _replication.Peers[member] is { Faults: NodeFaults.None, State: HealthState.Closed } peer ? peer.Offer : null;

    /// <summary>A transaction is counted where its client has sent it, by what that client is told.</summary>
    private sealed class CountedReply(IActorRef client, TransactionMetrics metrics) : ReplyRef
    {
        protected override IActorRef Owner => client;

        protected override void OnMessage(object message, IActorRef? sender)
        {
            metrics.CountAnswer((ClientReply)message);
            client.Tell(message, ActorRefs.NoSender);
        }
    }
}
