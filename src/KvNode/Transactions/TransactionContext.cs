using KvMessages.Peer;
using KvNode.Ballots;
using KvNode.Lifecycle;
using KvNode.Membership;
using KvNode.Ranges;
using KvNode.Requests;
using KvNode.Transactions.Forwarding;
using KvNode.Transactions.Rules;

namespace KvNode.Transactions;

/// <summary>
/// Starts the procedures of a node, and holds what they share. Read <see cref="TransactionAttempt"/> next. Thread-safe.
/// </summary>
internal sealed class TransactionContext : IIntentResolver
{
    /// <summary>What keeps a node that is up from serving a snapshot. One that only cannot write serves it.</summary>
    private const NodeFaults OutOfOrder = NodeFaults.CannotRead | NodeFaults.Refilling;

    private int _count;

    public TransactionContext(NodeContext node, BallotContext ballots, RangeSource ranges, RingGrace grace)
    {
        Node = node;
        Ballots = ballots;
        Ranges = ranges;
        Grace = grace;
        Actors = new ActorGroup(node.System);
        Steps = new Steps(node, ballots, ranges, Actors);
        Cleanups = new Cleanups(this);
        // A node that is refilling may serve the slot's partition already.
        Slots = new SlotQueue(
            new SlotPool(ballots.Replication.Peers.Self.Member.Ordinal),
            slot => HasMajority(HiddenKeys.Slot(slot), excluded: NodeFaults.None));
        ViewReads = new SharedRead(Steps.ReadViews);
        Metrics = new TransactionMetrics(node.Meter, Slots);
        Forwarder = new Forwarder(this, new TransactionRunner(this));
    }

    public NodeContext Node { get; }

    public BallotContext Ballots { get; }

    public RangeSource Ranges { get; }

    public RingGrace Grace { get; }

    public ActorGroup Actors { get; }

    public Steps Steps { get; }

    public Cleanups Cleanups { get; }

    public SlotQueue Slots { get; }

    public SharedRead ViewReads { get; }

    public TransactionMetrics Metrics { get; }

    public Forwarder Forwarder { get; }

    /// <summary>For work that no client waits for.</summary>
    public TimeSpan Timeout => TransactionRequest.Deadlines * Ballots.Replication.Settings.Deadline;

    /// <summary>The clients' requests that wait or run. The front reads it for every request.</summary>
    public int Count => Volatile.Read(ref _count);

    public void Start(TransactionRequest request, IActorRef replyTo) => Forwarder.Start(request, replyTo);

    public void Start(ViewRequest request, IActorRef replyTo) => Run(request, async host => replyTo.Tell(
        await new Views(new Registers(host, host.Now + request.Timeout)).RunAsync(request), ActorRefs.NoSender));

    public void Finish(ClientRequest request, Stored met, TimeSpan until, Action<ClientReply> answer) =>
        Run(request, async host =>
        {
            var began = host.Now;
            var reply = await new BlockedRequest(request, new Registers(host, until)).RunAsync(met);
            request.Trail.ReportBusyKey(host.Now - began);
            answer(reply);
            if (reply is NotEnoughReplicas)
                Cleanups.Read(request.Key);
        });

    public void Read(IReadOnlyList<Key> keys, TimeSpan until, Action<ClientReply> answer) =>
        Run(null, async host => answer(await BlockedRequest.ReadAsync(keys, new Registers(host, until))));

    /// <param name="request">Its memory stays charged until the procedure has ended; null = no client waits.</param>
    public void Run(ClientRequest? request, Func<IProcedureHost, Task> procedure) => Actors.Spawn(
        ProcedureActor.Props(async () =>
        {
            using var host = new ProcedureHost(this, request?.Span, request?.Trail ?? default);
            var requests = request is null ? 0 : 1;
            Interlocked.Add(ref _count, requests);
            try
            {
                await procedure(host);
            }
            finally
            {
                Interlocked.Add(ref _count, -requests);
            }
        }),
        request?.Memory?.Share());

    /// <summary>Changes <see cref="Count"/> for requests that have no procedure of their own.</summary>
    public void CountMore(int requests) => Interlocked.Add(ref _count, requests);

    /// <inheritdoc cref="IProcedureHost.HasMajority"/>
    public bool HasMajority(Key key) => HasMajority(key, OutOfOrder);

    /// <param name="excluded">A node with one of these faults does not count.</param>
    private bool HasMajority(Key key, NodeFaults excluded)
    {
        var replication = Ballots.Replication;
        var acceptors = Acceptors.Of(replication.Ring, key.Partition, replication.Settings);
        return acceptors.IsMajority(position => Counts(acceptors.Nodes[position]));

        bool Counts(RingMember node) =>
            Ballots.WhyDown(node) is null && (replication.Peers[node].Faults & excluded) == NodeFaults.None;
    }
}
