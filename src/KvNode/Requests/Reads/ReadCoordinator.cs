using System.Diagnostics;
using Akka.Actor;
using KvMessages;
using KvMessages.Client;
using KvMessages.Replica;

namespace KvNode.Requests;

/// <summary>
/// One GET: asks the <c>ack</c> replicas expected to answer fastest, one more for each that fails or is slow, writes
/// the newest entry back to the stale ones, answers the client, and stays until all that were asked have answered or
/// the deadline has passed. After some reads the other replicas are asked as well, so that they do not stay stale.
/// <see cref="ReadQuorum"/> decides each step.
/// </summary>
internal sealed class ReadCoordinator : UntypedActor
{
    private ReadPlan _plan;
    private readonly Replication _shared;
    private readonly TimeSpan _until;
    private readonly Activity? _span;
    private readonly ReplicaAsks _asks;
    private ReadQuorum _quorum;
    private ReadReplica? _read;

    /// <summary>A new round begins only when the ring's members change.</summary>
    private int _round = 1;

    private RequestTimer? _timer;
    private ReplyGuard _reply;
    private bool _peerLacksMemory;

    internal ReadCoordinator(ReadPlan plan)
    {
        _plan = plan;
        _shared = plan.Shared;
        _asks = new ReplicaAsks(Context, _shared, plan.Request);
        _until = Context.System.Scheduler.MonotonicClock + plan.Request.Timeout;
        _quorum = new ReadQuorum(plan.Quorum);
        _span = Spans.BeginUnder(plan.Request.Span, "kv.read", ActivityKind.Internal);
    }

    private Unavailable NoMemory => new(MemoryLease.Refusal, _shared.Settings.RetryAfter);

    public static Props Props(GetEntity request, IActorRef replyTo, Replication shared) =>
        Akka.Actor.Props.CreateBy(new ReadPlan(request, replyTo, shared, shared.Ring));

    protected override void PreStart()
    {
        _shared.Extra.Earn(_plan.Quorum.Ack);
        _read = new ReadReplica(_plan.Request.Key) { Ring = _plan.Ring.Version, Deadline = _until };
        Proceed(ExpectedHere());
        ScheduleHedge();
    }

    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case ReplicaAnswer answer when answer.Round != _round:
                return;
            case ReplicaAnswer answer when !_reply.IsAnswered && answer.IsMoved:
                Move();
                break;
            case ReplicaAnswer { Reply: Held { Entry: { } entry } } when !TryCharge(entry):
                if (!_reply.IsAnswered)
                    Answer(NoMemory);
                Context.Stop(Self);
                return;
            case ReplicaAnswer answer:
                Count(answer);
                break;
            case HedgeDue:
                Hedge();
                break;
            case AskArguments again:
                _asks.AskByActor(again);
                return;
            case Deadline:
                _quorum = _quorum.GiveUp(Deadline.Explain(_plan.Request.Timeout));
                break;
            default:
                Unhandled(message);
                return;
        }

        Proceed();
        if (_reply.IsAnswered && _quorum.IsComplete)
            Context.Stop(Self);
    }

    protected override void PostStop()
    {
        _asks.GiveUp();
        _timer?.Cancel();
        _span?.Dispose();
    }

    /// <summary>A value's size is known only once a replica has sent it. The response holds a second copy.</summary>
    private bool TryCharge(Entry entry) =>
        entry.Value.Length <= MemoryBudget.SmallValue
        || _plan.Request.Memory?.TryGrowTo(2L * entry.Value.Length) != false;

    private void Count(ReplicaAnswer answer)
    {
        _peerLacksMemory |= answer.Reply is ReplicaFailed { Kind: FailureKind.OutOfMemory };
        if (answer.Reply is Held { Entry: { } entry })
            _shared.Clock.TryObserve(entry.Version);
        else if (answer.Reply is Journaled)
            _shared.Extra.CountWriteBack();
        _quorum = _quorum.Add(answer.Replica, answer.Reply);
    }

    /// <summary>The ring's members have changed: starts over with the key's new replicas.</summary>
    private void Move()
    {
        _plan = _plan.Renewed();
        _read = _read! with { Ring = _plan.Ring.Version };
        _quorum = new ReadQuorum(_plan.Quorum);
        _round++;
    }

    private void Hedge()
    {
        var insists = _plan.Directed is { Insists: true } && _quorum.IsOutstanding(0);
        if (!_reply.IsAnswered && !insists && _quorum.Unasked > 0 && _shared.Extra.TryHedge())
            TryAskOneMore();
        ScheduleHedge();
    }

    /// <summary>The version that this node's replica will probably send, so that the others need not.</summary>
    private Version ExpectedHere() => _plan.Quorum.Ack > 1 && _plan.Replicas[0] == _shared.Peers.Self
        ? _shared.CachedVersion(_plan.Request.Key)
        : Version.None;

    /// <param name="expected">Only for the first requests, since the value may never come.</param>
    private void Proceed(Version expected = default)
    {
        for (; ; )
        {
            (_quorum, var action, var replica) = _quorum.Next();
            switch (action)
            {
                case ReadAction.Ask:
                    Read(replica, replica > 0 ? expected : Version.None);
                    break;
                case ReadAction.WriteBack:
                    WriteBack(replica, _quorum.Newest!);
                    break;
                case ReadAction.Answer:
                    Answer(_quorum.Response(_shared.Clock.Expiry.Now, NameOf));
                    break;
                default:
                    return;
            }
        }
    }

    private void Answer(ClientReply reply)
    {
        _reply.MarkAnswered();
        if (_peerLacksMemory && reply is NotEnoughReplicas)
        {
            _plan.Request.Memory?.Lacked = MemoryLease.UnknownSize;
            reply = NoMemory;
        }

        _plan.ReplyTo.Tell(_plan.Directed is null ? reply : OutcomeOf(reply), Self);
        if (reply is Found or NotFound && _quorum.Unasked is var others and > 0
            && _shared.Extra.TryCompare(others, _shared.Peers.Self.ReadMedian))
        {
            while (TryAskOneMore())
            {
                // The condition asks every remaining replica.
            }
        }
    }

    private ReadOutcome OutcomeOf(ClientReply reply) => new(
        reply, _quorum.Newest is { } newest ? Change.Of(newest) : null,
        [.. _plan.Replicas.Where((_, replica) => _quorum.HasHeard(replica)).Select(peer => peer.Member.Ordinal)]);

    private bool TryAskOneMore()
    {
        if (!_quorum.TryHedge(out _quorum, out var replica))
            return false;
        Read(replica, Version.None);
        return true;
    }

    private void Read(int replica, Version expected)
    {
        var known = _quorum.Newest is { IsTombstone: false } value ? value.Version : expected;
        Ask(replica, known == Version.None ? _read! : _read! with { Known = known });
    }

    private void WriteBack(int replica, Entry newest) => Ask(replica, new WriteReplica(newest, IsWriteBack: true)
    {
        Ring = _shared.VersionOf(_plan.Ring),
        Deadline = _until,
    });

    private void Ask(int replica, ReplicaRequest request) => _asks.Ask(
        replica < _plan.Replicas.Length ? _plan.Replicas[replica] : null, _plan.Ring, request, _round, replica, _span);

    /// <summary>One timer: for the next hedge while there is somebody left to ask, then for the deadline.</summary>
    private void ScheduleHedge()
    {
        var scheduler = Context.System.Scheduler;
        var left = _until - scheduler.MonotonicClock;
        var hedge = HedgeAfter();
        var mayHedge = !_reply.IsAnswered && _quorum.Unasked > 0 && hedge < left;
        object due = mayHedge ? HedgeDue.Instance : Deadline.Passed;
        var delay = mayHedge ? hedge : left;
        _timer = new RequestTimer(scheduler, delay > TimeSpan.Zero ? delay : TimeSpan.Zero, Self, due);
    }

    /// <summary>
    /// Unless configured, the highest 95th percentile among the outstanding replicas. It is capped, or a replica that
    /// is always slow would switch hedging off.
    /// </summary>
    private TimeSpan HedgeAfter()
    {
        var settings = _shared.Settings.Reads;
        if (settings.HedgeAfter is { } configured)
            return configured;
        var hedge = settings.HedgeAfterMin;
        for (var replica = 0; replica < _plan.Replicas.Length; replica++)
        {
            if (_quorum.IsOutstanding(replica) && _plan.Replicas[replica].ReadPercentile95 > hedge)
                hedge = _plan.Replicas[replica].ReadPercentile95;
        }

        return hedge < settings.HedgeAfterMax ? hedge : settings.HedgeAfterMax;
    }

    private string NameOf(int replica) =>
        replica < _plan.Replicas.Length ? _plan.Replicas[replica].Member.Address : "missing replica";

    private sealed class HedgeDue : INoSerializationVerificationNeeded
    {
        public static readonly HedgeDue Instance = new();
    }
}
