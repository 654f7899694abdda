using System.Diagnostics;
using KvNode.Lifecycle;
using KvNode.Membership;
using KvNode.Requests;

namespace KvNode.Ballots;

/// <summary>Carries the messages of a <see cref="ConditionalWrite"/>, alone or in a batch.</summary>
internal sealed class RunningBallots : IRunningRequest, IBallotHost
{
    private readonly BallotPlan _plan;
    private readonly ICoordinator _coordinator;
    private readonly IActorRef _self;
    private readonly Replication _replication;
    private readonly ConditionalWrite _write;
    private readonly ReplicaAsks _asks;
    private readonly Alarm _alarm;
    private readonly Activity? _span;
    private readonly TimeSpan _clientUntil;
    private TimeSpan _until;
    private TimeSpan _timerDue;
    private Turn? _turn;
    private ReplyGuard _reply;

    /// <summary>Ring time before the read, by which its entry's expiry is judged.</summary>
    private long _readAt;

    public RunningBallots(BallotPlan plan, ICoordinator coordinator)
    {
        _plan = plan;
        _replication = plan.Ballots.Replication;
        _coordinator = coordinator;
        _self = coordinator.Self;
        _asks = coordinator.Asks;
        _write = new ConditionalWrite(plan, _replication.WriteClock, this);
        _alarm = new Alarm(_replication.Time, _self);
        _until = _clientUntil = plan.Unfinished?.Until ?? coordinator.Until;
        _span = Spans.BeginUnder(plan.Request.Span, "kv.ballots", ActivityKind.Internal);
    }

    public bool IsDone => _write.Stage == ConditionalStage.Done;

    public TimeSpan Now => _coordinator.Now;

    bool IBallotHost.IsAlarmSet => _alarm.IsSet;

    private TimeSpan TimeLeft => _until - Now is var left && left > TimeSpan.Zero ? left : TimeSpan.Zero;

    public void Start() => _write.Start();

    public bool Receive(object message)
    {
        switch (message)
        {
            case LevelReached:
                _write.OnLevelReached();
                return true;
            case YourTurn turn:
                _write.OnTurn(turn.Last);
                return true;
            case YourReply served:
                _write.OnReply(served.Reply);
                return true;
            case Stored { Entry: null or { Intent: null } } read:
                _write.OnRead(read.SeenAt(_readAt));
                return true;
            case ClientReply failure:
                _write.OnFailure(failure);
                return true;
            case AskArguments again:
                _asks.AskByActor(again);
                return true;
            case ReplicaAnswer answer:
                _write.OnAnswer(answer);
                return true;
            case ReplicaReply own:
                _write.OnCopy(own is Held held ? new LocalCopy(held.Entry, IsInStep: true) : default);
                return true;
            case Alarm.Ringing ringing:
                _alarm.Take(ringing)?.Invoke();
                return true;
            case Deadline:
                _write.OnDeadline();
                return true;
            default:
                return false;
        }
    }

    public void End()
    {
        LeaveQueue();
        _asks.GiveUp();
        _alarm.Clear();
        _span?.Dispose();
        _write.End();
    }

    void IBallotHost.RaiseLevel() => _asks.Spawn(LevelWait.Props(_plan.Ballots, RingLevel.Conditions, TimeLeft, _self));

    Turn? IBallotHost.EnterQueue()
    {
        StartTimer();
        if (_plan.IsClosing)
            _self.Tell(new YourTurn(Last: null), _self);
        else
            _turn = _plan.Queues.Enter(_plan.Request, _until, message => _self.Tell(message, _self));
        return _turn;
    }

    void IBallotHost.ExtendDeadline(TimeSpan until) => _until = until > _until ? until : _until;

    bool IBallotHost.TryAwaitLaterDeadline()
    {
        if (_until == _timerDue)
            return false;
        StartTimer();
        return true;
    }

    void IBallotHost.LoadCopy() =>
        _replication.Peers.Self.Replicas.Tell(new ReadReplica(_plan.Request.Key) { Deadline = _until }, _self);

    void IBallotHost.Read()
    {
        _readAt = _replication.WriteClock.ExpiryTime;
        _asks.Spawn(ReadCoordinator.Props(_plan.ToRead(_span), _self, _replication));
    }

    void IBallotHost.AskAll(Ballot ballot, int round, ReplicaRequest request)
    {
        request = request with { Ring = _replication.VersionOf(ballot.Ring), Deadline = _until };
        var acceptors = ballot.Quorum.Acceptors;
        // With a client, the answers count for the replicas' health.
        var client = !_plan.IsClosing && _plan.Request.Quorum == acceptors.Owners ? _plan.Request : null;
        foreach (var (position, node) in acceptors.Nodes.Index())
        {
            var isFormerOwner = position >= acceptors.Owners.From;
            var message = isFormerOwner ? request with { Ring = ballot.Ring.Version } : request;
            _asks.AskWithoutTransfer(new AskArguments(_replication.Peers[node], message, round, position)
            {
                Client = client,
                IsOfFormerOwner = isFormerOwner,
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
            _plan.ReplyTo.Tell(reply, _self);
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

    private void StartTimer() => _coordinator.Schedule(_timerDue = _until, Deadline.Passed);
}
