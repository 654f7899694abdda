using System.Diagnostics;
using Akka.Actor;
using KvMessages;
using KvMessages.Client;
using KvNode.Lifecycle;
using KvNode.Membership;
using KvNode.Requests;
using KvNode.Ring;

namespace KvNode.Ballots;

/// <summary>
/// One conditional PUT or DELETE, or a plain one that has met a promise. It waits for the key's turn on this node, and
/// holds ballots until one has an outcome or the deadline has passed. <see cref="BallotQuorum"/> decides each step.
/// </summary>
internal sealed class BallotCoordinator : UntypedActor
{
    private readonly BallotPlan _plan;
    private readonly Replication _shared;
    private readonly Activity? _span;
    private readonly ReplicaAsks _asks;
    private readonly TimeSpan _until;
    private readonly Alarm _alarm;
    private RequestTimer? _deadline;
    private Turn? _turn;

    /// <summary>The last ballot; it is over unless <see cref="_isVoting"/>.</summary>
    private Ballot? _ballot;

    private bool _isVoting;
    private bool _answered;
    private int _conflicts;

    /// <summary>The request's entry while a replica may hold that, and the ring it was sent in.</summary>
    private (Version Tag, long? ExpiresAt, HashRing? Ring) _attempt;

    /// <summary>The requests that had entered a queue when the running read or ballot began.</summary>
    private long _arrivals;

    private Sighting? _sighting;

    /// <summary>Until then the request lets another node's ballot go first; null = it has met none yet.</summary>
    private TimeSpan? _yieldsUntil;

    internal BallotCoordinator(BallotPlan plan)
    {
        (_plan, _shared) = (plan, plan.Node.Shared);
        _asks = new ReplicaAsks(Context, _shared, plan.Request);
        _alarm = new Alarm(_shared.Time, Self);
        _until = plan.Unfinished?.Until ?? Now + plan.Request.Timeout;
        _attempt = (plan.Unfinished?.Version ?? Version.None, null, plan.Unfinished?.Ring);
        _span = Spans.BeginUnder(plan.Request.Span, "kv.ballots", ActivityKind.Internal);
    }

    private static TimeSpan Now => Context.System.Scheduler.MonotonicClock;

    private Key Key => _plan.Request.Key;

    private BallotSettings Settings => _plan.Node.Settings;

    private TimeSpan TimeLeft => _until - Now is var left && left > TimeSpan.Zero ? left : TimeSpan.Zero;

    protected override void PreStart()
    {
        if (_shared.Ring.Allows(RingLevel.Conditions))
            Enter();
        else
            _asks.Spawn(LevelWait.Props(_plan.Node, TimeLeft));
    }

    protected override void OnReceive(object message)
    {
        if (message is ReplicaAnswer answer)
            Count(answer);
        else if (message is AskArguments again)
            _asks.AskByActor(again);
        else if (!_answered)
            Proceed(message);

        if (_answered && (message is Deadline || _ballot?.Quorum.IsComplete != false))
            Context.Stop(Self);
    }

    protected override void PostStop()
    {
        LeaveQueue();
        _asks.GiveUp();
        _alarm.Clear();
        _deadline?.Cancel();
        _span?.Dispose();
        _ballot?.LeaveHints();
    }

    private void Proceed(object message)
    {
        switch (message)
        {
            case LevelReached:
                Enter();
                break;
            case YourTurn turn:
                _sighting = turn.Last;
                Begin();
                break;
            case Found or NotFound:
                OnRead((ClientReply)message);
                break;
            case ClientReply failure:
                Answer(failure);
                break;
            case Alarm.Ringing ringing when _alarm.Take(ringing) is { } action:
                action();
                break;
            case Deadline:
                Fail(_plan.WhyLate(_conflicts, _isVoting ? _ballot!.Quorum : null));
                break;
        }
    }

    private void Enter()
    {
        _deadline = new RequestTimer(Context.System.Scheduler, TimeLeft, Self, Deadline.Passed);
        if (_plan.IsClosing)
            Self.Tell(new YourTurn(Last: null), Self);
        else
            _turn = _plan.Node.Turns.Enter(Key, Self);
    }

    private void Begin()
    {
        var condition = _plan.IsClosing || _attempt.Tag != Version.None ? null : _plan.Request.Condition;
        _arrivals = _plan.Node.Turns.Arrivals;
        if (_sighting?.Refuses(_turn!.Number, condition) == true)
            Answer(_sighting.State);
        else if (_shared.Clock.IsApart)
            Refuse("no peer has answered this node since it started, or it is still restamping provisional writes");
        else if (!_plan.IsClosing && _plan.Node.IsContended(Key) && Now < (_yieldsUntil ??= Now + Settings.Patience))
            _alarm.Set(BallotPause.Shortest, Begin);
        else if (condition is not null)
            ReadOrPrepare(condition);
        else
            Prepare();
    }

    private void ReadOrPrepare(Condition condition)
    {
        var isLikely = _plan.Node.IsLikely(Key, condition, out var held);
        if (!_plan.TryCharge(held))
            Refuse(MemoryLease.Refusal);
        else if (!isLikely)
            _asks.Spawn(ReadCoordinator.Props(_plan.ToRead(TimeLeft, _span), Self, _shared));
        else
            Prepare();
    }

    private void OnRead(ClientReply read)
    {
        var state = See((read as Found)?.Entry.Tag, read.Acks, read.From);
        if (!_plan.Request.Condition!.Holds(state.Tag))
            Answer(state);
        else if (_plan.TryCharge((read as Found)?.Entry))
            Prepare();
        else
            Refuse(MemoryLease.Refusal);
    }

    private ConditionFailed See(Version? tag, int acks, int from) =>
        (_sighting = new Sighting(new ConditionFailed(tag, acks, from), _arrivals)).State;

    private void Prepare()
    {
        var ring = _shared.Ring;
        var acceptors = Acceptors.Of(ring, Key.Partition, _shared.Settings, _plan.IsClosing);
        // A ballot without a chance would leave promises that nobody can close.
        if (!acceptors.IsMajority(position => _plan.Node.WhyDown(acceptors.Nodes[position]) is null))
        {
            Fail(string.Join("; ", acceptors.Nodes.Select(_plan.Node.WhyDown).OfType<string>()));
            return;
        }

        if (!_shared.Clock.TryNext(out var version))
        {
            Refuse(_shared.Clock.Hindrance);
            return;
        }

        var attempt = new Attempt(_attempt.Tag, _attempt.Ring is { } sentIn && _shared.HasReplicasOf(ring, sentIn));
        var quorum = new BallotQuorum(Key, acceptors, version, _plan.Request.Condition, attempt);
        _ballot = new Ballot((_ballot?.Number ?? 0) + 1, quorum, ring, _shared, _asks, _until) { Span = _span };
        _isVoting = true;
        _plan.Node.Metrics.CountBallot();
        _ballot.Prepare(Key);
    }

    private void Count(ReplicaAnswer answer)
    {
        if (_ballot?.TryCount(answer) != true || !_isVoting)
            return;
        if (answer.IsMoved)
            BeginAgain(TimeSpan.Zero);
        else
            Decide();
    }

    private void Decide()
    {
        var (quorum, from) = (_ballot!.Quorum, _ballot.Quorum.Acceptors.Owners.From);
        var step = quorum.Next(_shared.Clock.Expiry.Now);
        _attempt.Tag = quorum.Attempt.Tag;
        switch (step)
        {
            case BallotStep.WaitBriefly when !_alarm.IsSet:
                _alarm.Set(Settings.Patience, LosePatience);
                break;
            case BallotStep.Write:
                _alarm.Clear();
                _arrivals = _plan.Node.Turns.Arrivals;
                var sent = KeptExpiry.Apply(_plan.Request, _shared.Stamp(_plan.Request, quorum.Ballot), quorum.Live);
                _attempt = (sent.Tag, sent.ExpiresAt, _ballot.Ring);
                _ballot.Write(sent);
                break;
            case BallotStep.Lift:
                _alarm.Clear();
                _ballot.Lift();
                Decide();
                break;
            case BallotStep.Applied:
                if (_ballot.Written is { } entry && (entry.IsTombstone || entry.IsLiveAt(_shared.Clock.Expiry.Now)))
                    See(entry.IsTombstone ? null : entry.Tag, quorum.Acks, from);
                Answer(new Written(_attempt.Tag, quorum.Acks, from) { ExpiresAt = _attempt.ExpiresAt });
                break;
            case BallotStep.Refused:
                Answer(See(quorum.LiveTag, quorum.Acks, from));
                break;
            case BallotStep.Continue:
                BeginAgain(TimeSpan.Zero);
                break;
            case BallotStep.Conflict:
                _plan.Node.Metrics.CountConflict();
                BeginAgain(BallotPause.After(quorum.Ballot, _conflicts++, Settings.MaxPause));
                break;
            case BallotStep.Undecided:
                Fail("the key was overwritten, and too few replicas can tell whether this write was applied first");
                break;
            case BallotStep.Failed:
                Fail(quorum.Explain("no answer yet"));
                break;
        }
    }

    private void LosePatience()
    {
        _ballot!.Quorum.LosePatience();
        Decide();
    }

    private void BeginAgain(TimeSpan pause)
    {
        _isVoting = false;
        _alarm.Set(pause, Begin);
    }

    /// <summary>Answers 503, which says that nothing was written, unless something may have been.</summary>
    private void Refuse(string reason)
    {
        if (_attempt.Tag == Version.None)
            Answer(new Unavailable(reason, _shared.Settings.RetryAfter));
        else
            Fail(reason);
    }

    private void Fail(string reason)
    {
        var (needed, from) = _shared.Settings.QuorumOf(_plan.Request, _shared.Ring);
        var acks = Math.Min(_ballot?.Quorum.Acks ?? 0, needed - 1);
        Answer(new NotEnoughReplicas(needed, acks, from, OutcomeUnknown: _attempt.Tag != Version.None, reason));
    }

    private void Answer(ClientReply reply)
    {
        (_answered, _isVoting) = (true, false);
        if (!_plan.IsClosing)
            _plan.Node.Metrics.CountReply(reply);
        _plan.ReplyTo.Tell(reply, Self);
        LeaveQueue();
    }

    private void LeaveQueue()
    {
        if (_turn is not null)
            _plan.Node.Turns.Leave(_turn, _sighting);
    }
}
