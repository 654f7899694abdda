using System.Collections.Concurrent;
using KvNode.Ballots;
using KvNode.Lifecycle;
using KvNode.Logging;
using KvNode.Ranges;
using KvNode.Requests;

namespace KvNode.Transactions;

/// <summary>
/// Starts the steps of the node's procedures, each in its procedure's <see cref="StepBatch"/> or else in the ordinary
/// coordinator of its kind. Thread-safe.
/// </summary>
/// <param name="actors">The coordinators' parent. A coordinator lives on after its reply, and so may outlive its
/// procedure.</param>
internal sealed class Steps(NodeContext node, BallotContext ballots, RangeSource ranges, ActorGroup actors)
{
    /// <summary>Steps may use a quarter of the requests that can be pending at a peer.</summary>
    private const int PeerLimitDivisor = 4;

    /// <summary>
    /// How long past a step's timeout to wait for its coordinator. Unless that has crashed, it answers at the deadline,
    /// and says what went wrong.
    /// </summary>
    private static readonly TimeSpan Slack = TimeSpan.FromSeconds(1);

    private readonly Replication _replication = ballots.Replication;
    private readonly StepLimiter _limiter =
        new(Math.Max(1, ballots.Replication.Settings.Health.MaxInFlight / PeerLimitDivisor));

    /// <summary>
    /// The keys for which an optional amendment is running. Without this, many readers would each hold a ballot to
    /// remove the same intent.
    /// </summary>
    private readonly ConcurrentDictionary<Key, bool> _beingSettled = new();

    public Quorum Quorum => Quorum.Majority(_replication.Settings.ReplicasIn(_replication.Ring));

    private TimeSpan Now => node.System.Scheduler.MonotonicClock;

    /// <summary>Starts a step for one key as soon as the <see cref="StepLimiter"/> has room.</summary>
    /// <param name="batch">Is used only during this call, so a step that has to wait for room runs alone.</param>
    public void Queue(ClientRequest step, StepBatch batch, Action<ClientReply> then)
    {
        if (step is not AmendEntity { IsOptional: true })
        {
            // A client's write runs alone, since it brings a memory lease that a stopped batch would never release.
            Admit(step, step.Memory is null ? batch : null, then);
        }
        else if (_beingSettled.TryAdd(step.Key, value: true))
        {
            // Taking a ballot blocks while the disk is stalled, which must not hold up the procedure's reads.
            Admit(step, batch: null, reply =>
            {
                _beingSettled.TryRemove(step.Key, out _);
                then(reply);
            });
        }
        else
        {
            then(new Unavailable("another request is settling the key", _replication.Settings.RetryAfter));
        }
    }

    public void ReadViews(TimeSpan until, Action<ClientReply> then) => Start(
        new GetEntity(HiddenKeys.Views, default, TimeUntil(until)) { Given = default(Quorum), IsStep = true }, then);

    public void Start(ClientRequest step, Action<ClientReply> then)
    {
        // A client's write that runs as a step already has a memory lease for its value.
        var lease = step.Memory?.Share() ?? node.ClientMemory.Lease();
        step = step with { Memory = lease };
        var replyTo = Await(step, then);
        var coordinator = step switch
        {
            GetEntity get => SingleCoordinator.Props(new RunningRead(get, replyTo, _replication)),
            RangeEntities range => RangeCoordinator.Props(range, replyTo, _replication, ranges),
            _ => SingleCoordinator.Props(new RunningBallots(step, replyTo, ballots)),
        };
        actors.Spawn(coordinator, lease, inPool: step is RangeEntities);
    }

    public void Continue(RangeEntities range, RangeChunk last, Action<ClientReply> then) =>
        last.Stream.Tell(NextChunk.Instance, Await(range, then));

    /// <param name="then">Gets null once the level is reached.</param>
    public void RaiseLevel(TimeSpan timeout, Action<ClientReply?> then)
    {
        var replyTo = new TimedReply(
            node.System, timeout + Slack, reply => then(reply is Deadline ? TimedOut(timeout) : reply as ClientReply));
        actors.Spawn(LevelWait.Props(ballots, RingLevel.Transactions, timeout, replyTo));
    }

    public NotEnoughReplicas TimedOut(TimeSpan timeout, bool isUnknown = false) =>
        new(Quorum.Ack, 0, Quorum.From, isUnknown, Deadline.Explain(timeout));

    private void Admit(ClientRequest step, StepBatch? batch, Action<ClientReply> then)
    {
        if (_limiter.TryEnter())
        {
            if (batch is null)
                Start(step, Leave);
            else
                batch.Start(step with { Memory = node.ClientMemory.Lease() }, Await(step, Leave));
            return;
        }

        if (step is EarlyRequest early)
        {
            // At once, so that no permit is granted to a ballot that never runs.
            early.Prepare.Withdraw();
            then(new Unavailable("the node has no room for an early prepare", _replication.Settings.RetryAfter));
            return;
        }

        RarePaths.Note(RarePath.StepQueued);
        var until = Now + step.Timeout;
        _limiter.Await(new TimedReply(node.System, step.Timeout, message =>
        {
            if (message is Deadline)
                then(TimedOut(step.Timeout));
            else
                Start(step with { Timeout = TimeUntil(until) }, Leave);
        }));

        void Leave(ClientReply reply)
        {
            _limiter.Leave();
            then(reply);
        }
    }

    private TimeSpan TimeUntil(TimeSpan until) =>
        TimeSpan.FromMilliseconds(Math.Max(1, (long)(until - Now).TotalMilliseconds));

    private TimedReply Await(ClientRequest step, Action<ClientReply> then) => new(
        node.System, step.Timeout + Slack,
        reply => then(reply as ClientReply ?? TimedOut(step.Timeout, step is not (GetEntity or RangeEntities))));
}
