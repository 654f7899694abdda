using System.Diagnostics;
using KvNode.Lifecycle;
using KvNode.Membership;
using KvNode.Requests;

namespace KvNode.Ballots;

/// <summary>
/// The actor of one write that needs ballots. It carries messages, and <see cref="ConditionalWrite"/> decides.
/// </summary>
internal sealed class BallotCoordinator : UntypedActor, IBallotHost
{
    private readonly BallotPlan _plan;
    private readonly Replication _replication;
    private readonly ConditionalWrite _write;
    private readonly ReplicaAsks _asks;
    private readonly Alarm _alarm;
    private readonly Activity? _span;
    private readonly TimeSpan _clientUntil;
    private TimeSpan _until;
    private TimeSpan _timerDue;
    private ICancelable? _deadline;
    private Turn? _turn;
    private ReplyGuard _reply;

    internal BallotCoordinator(BallotPlan plan)
    {
        (_plan, _replication) = (plan, plan.Ballots.Replication);
        _write = new ConditionalWrite(plan, _replication.WriteClock, this);
        _asks = new ReplicaAsks(Context, _replication, plan.Request);
        _alarm = new Alarm(_replication.Time, Self);
        _until = _clientUntil = plan.Unfinished?.Until ?? Now + plan.Request.Timeout;
        _span = Spans.BeginUnder(plan.Request.Span, "kv.ballots", ActivityKind.Internal);
    }

    public TimeSpan Now => Context.System.Scheduler.MonotonicClock;

    bool IBallotHost.IsAlarmSet => _alarm.IsSet;

    private TimeSpan TimeLeft => _until - Now is var left && left > TimeSpan.Zero ? left : TimeSpan.Zero;

    protected override void PreStart() => _write.Start();

    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case LevelReached:
                _write.OnLevelReached();
                break;
            case YourTurn turn:
                _write.OnTurn(turn.Last);
                break;
            case YourReply served:
                _write.OnReply(served.Reply);
                break;
            case Stored { Entry: null or { Intent: null } } read:
                _write.OnRead(read.SeenAt(_replication.WriteClock.ExpiryTime));
                break;
            case ClientReply failure:
                _write.OnFailure(failure);
                break;
            case AskArguments again:
                _asks.AskByActor(again);
                break;
            case ReplicaAnswer answer:
                _write.OnAnswer(answer);
                break;
            case Alarm.Ringing ringing:
                _alarm.Take(ringing)?.Invoke();
                break;
            case Deadline:
                _write.OnDeadline();
                break;
            default:
                Unhandled(message);
                break;
        }

        if (_write.Stage == ConditionalStage.Done)
            Context.Stop(Self);
    }

    protected override void PostStop()
    {
        LeaveQueue();
        _asks.GiveUp();
        _alarm.Clear();
        _deadline?.Cancel();
        _span?.Dispose();
        _write.End();
    }

    void IBallotHost.RaiseLevel() => _asks.Spawn(LevelWait.Props(_plan.Ballots, RingLevel.Conditions, TimeLeft, Self));

    Turn? IBallotHost.EnterQueue()
    {
        StartTimer();
        var self = Self;
        if (_plan.IsClosing)
            self.Tell(new YourTurn(Last: null), self);
        else
            _turn = _plan.Queues.Enter(_plan.Request, _until, message => self.Tell(message, self));
        return _turn;
    }

    void IBallotHost.Prolong(TimeSpan until) => _until = until > _until ? until : _until;

    bool IBallotHost.TryAwaitLaterDeadline()
    {
        if (_until == _timerDue)
            return false;
        StartTimer();
        return true;
    }

    void IBallotHost.Read() => _asks.Spawn(ReadCoordinator.Props(_plan.ToRead(_span), Self, _replication));

    void IBallotHost.AskAll(Ballot ballot, int round, ReplicaRequest request)
    {
        request = request with { Ring = _replication.VersionOf(ballot.Ring), Deadline = _until };
        foreach (var (position, node) in ballot.Quorum.Acceptors.Nodes.Index())
        {
            _asks.AskWithoutTransfer(new AskArguments(_replication.Peers[node], request, round, position)
            {
                Ring = ballot.Ring,
                Replication = _replication,
                Span = _span,
            });
        }
    }

    void IBallotHost.SetAlarm(TimeSpan pause) => _alarm.Set(pause, _write.OnAlarm);

    void IBallotHost.ClearAlarm() => _alarm.Clear();

    void IBallotHost.Answer(ClientReply reply)
    {
        _reply.MarkAnswered();
        if (_plan.IsClosing || _plan.Request.IsStep)
            _plan.ReplyTo.Tell(reply, Self);
        else if (reply is Stored met)
            _replication.Intents.Finish(_plan.Request, met, _clientUntil, _plan.TellClient);
        else
            _plan.TellClient(reply);
    }

    public void LeaveQueue()
    {
        if (_turn is not null)
            _plan.Queues.Leave(_turn, _write.Observation);
    }

    private void StartTimer() =>
        (_timerDue, _deadline) = (_until, Context.System.Scheduler.TellAt(_until, Self, Deadline.Passed));
}
