using KvMessages.Sampling;
using KvNode.Lifecycle;
using KvNode.Membership;
using KvNode.Requests;

namespace KvNode.Ballots;

/// <summary>The host of a <see cref="ConditionalWrite"/>. Its ballots always use the ring's default quorum.</summary>
internal sealed class RunningBallots(ClientRequest request, IActorRef replyTo, BallotContext ballots)
    : RunningRequest(request with { Given = default(Quorum) }, replyTo, ballots.Replication), IBallotHost
{
    private readonly EarlyPrepare? _early = (request as EarlyRequest)?.Prepare;
    private TimeSpan _until;
    private TimeSpan _timerDue;
    private Turn? _turn;
    private Acceptors? _acceptors;

    /// <summary>Ring time before the read, by which its entry's expiry is judged.</summary>
    private long _readAt;

    public override bool IsDone => Write.Stage == ConditionalStage.Done;

    /// <summary>The plain write that the ballots have to finish; null = nothing was sent yet.</summary>
    public UnfinishedWrite? Unfinished { get; init; }

    public bool IsClosing { get; private init; }

    ClientRequest IBallotHost.Request => _early?.Step ?? Request;

    public Permit Permit => _early?.Permit ?? Permit.Granted;

    public SentEntry Inherited => new(Unfinished?.Version ?? Version.None, ExpiresAt: null, Unfinished?.Ring);

    public BallotSettings Settings => ballots.Settings;

    ReplicationSettings IBallotHost.Replication => Replication.Settings;

    public HashRing Ring => Replication.Ring;

    public KeyQueues Queues => ballots.Queues;

    public TimeSpan WriteTime
    {
        get => ballots.WriteTime;
        set => ballots.WriteTime = value;
    }

    public bool IsContended => ballots.IsContended(Request.Key);

    public bool IsAlarmSet => Alarm.IsSet;

    protected override string SpanName => "kv.ballots";

    protected override Awaiting Awaits => Write.Stage switch
    {
        ConditionalStage.Queueing or ConditionalStage.Pausing => Awaiting.BusyKey,
        ConditionalStage.Reading or ConditionalStage.Voting => Awaiting.Replicas,
        _ => Awaiting.Other,
    };

    protected override IReadOnlyList<IReplicaNode> Replicas => _acceptors?.Nodes ?? [];

    private ConditionalWrite Write => field ??= new ConditionalWrite(this, Replication.WriteClock);

    private Alarm Alarm => field ??= new Alarm(Replication.Time, Self);

    /// <summary>Is set at the start, since other requests' threads read it when they pass on the turn.</summary>
    private IActorRef Self { get; set; } = ActorRefs.Nobody;

    private TimeSpan ClientUntil => Unfinished?.Until ?? Coordinator.Until;

    private TimeSpan TimeLeft => _until - Now is var left && left > TimeSpan.Zero ? left : TimeSpan.Zero;

    /// <summary>
    /// The ballots that close a promise. Their request is a deletion whose condition never holds, so they only lift the
    /// basis, and change no value.
    /// </summary>
    public static RunningBallots ToClose(Key key, TimeSpan timeout, IActorRef replyTo, BallotContext ballots)
    {
        var never = new DeleteEntity(key, default, timeout) { Condition = Condition.Match() };
        return new RunningBallots(never, replyTo, ballots) { IsClosing = true };
    }

    public override void End()
    {
        LeaveQueue();
        base.End();
        Alarm.Clear();
        Write.End();
    }

    public LocalCopy FindCopy() => ballots.FindCopy(Request.Key);

    public bool IsPromiseHandled(Version ballot) => ballots.Claims.Of(Request.Key) is { } claim
        ? claim.Ballot > ballot || claim.IsEnding
        : ballots.Promises.Of(Request.Key) is null;

    public void Abandon(Version ballot) => ballots.Claims.Abandon(Request.Key, ballot);

    public string? WhyDown(RingMember member) => ballots.WhyDown(member);

    public bool TryCharge(Entry? stored) =>
        stored is null || Request.Memory?.TryGrowTo((1L + Request.Quorum.From) * stored.Value.Length) != false;

    public void Hint(Entry entry, PreferenceList owners, IEnumerable<int> missed)
    {
        WriteHints.ForMissed(Replication, entry, owners, missed, owners.Count);
        WriteHints.ForNewOwners(Replication, entry, owners);
    }

    public void CountBallot() => ballots.Metrics.CountBallot();

    public void CountConflict() => ballots.Metrics.CountConflict();

    public void RaiseLevel() =>
        Coordinator.Asks.Spawn(LevelWait.Props(ballots, RingLevel.Conditions, TimeLeft, Self));

    public Turn? EnterQueue()
    {
        StartTimer();
        if (IsClosing)
            Self.Tell(new YourTurn(Last: null), Self);
        else
            _turn = Queues.Enter(Request, _until, message => Self.Tell(message, Self));
        return _turn;
    }

    public void ExtendDeadline(TimeSpan until) => _until = until > _until ? until : _until;

    public bool TryAwaitLaterDeadline()
    {
        if (_until == _timerDue)
            return false;
        StartTimer();
        return true;
    }

    public void LoadCopy() =>
        Replication.Peers.Self.Replicas.Tell(new ReadReplica(Request.Key) { Deadline = _until }, Self);

    public void Read()
    {
        _readAt = Replication.WriteClock.ExpiryTime;
        var get = new GetEntity(Request.Key, default, Request.Timeout)
        {
            Given = Request.Given,
            Span = Span,
            Trail = Request.Trail,
            IsStep = true,
        };
        Coordinator.Asks.Spawn(SingleCoordinator.Props(new RunningRead(get, Self, Replication)));
    }

    public void AskAll(Ballot ballot, int round, ReplicaRequest request)
    {
        request = request with { Ring = Replication.VersionOf(ballot.Ring), Deadline = _until };
        var acceptors = _acceptors = ballot.Quorum.Acceptors;
        Unanswered = ReplicaSet.First(acceptors.Nodes.Count);
        // With a client, the answers count for the replicas' health.
        var client = !IsClosing && Request.Quorum == acceptors.Owners ? Request : null;
        foreach (var (position, node) in acceptors.Nodes.Index())
        {
            var isFormerOwner = position >= acceptors.Owners.From;
            var message = isFormerOwner ? request with { Ring = ballot.Ring.Version } : request;
            Coordinator.Asks.AskWithoutTransfer(new AskArguments(Replication.Peers[node], message, round, position)
            {
                Client = client,
                IsOfFormerOwner = isFormerOwner,
                Ring = ballot.Ring,
                Replication = Replication,
                Span = Span,
            });
        }
    }

    public void AwaitPermit() => _early!.AwaitPermit(() => Self.Tell(new PermitDecided(), Self));

    public void WithdrawPermit() => _early!.Withdraw();

    public void SetAlarm(TimeSpan pause) => Alarm.Set(pause, Write.OnAlarm);

    public void ClearAlarm() => Alarm.Clear();

    public void Answer(ClientReply reply)
    {
        MarkAnswered();
        if (IsClosing || Request.IsStep)
            ReplyTo.Tell(reply, Self);
        else if (reply is Stored met)
            Replication.Intents.Finish(Request, met, ClientUntil, TellClient);
        else
            TellClient(reply);
    }

    public void LeaveQueue()
    {
        if (_turn is not null)
            Queues.Leave(_turn, Write.Observation);
    }

    protected override void Begin()
    {
        Self = Coordinator.Self;
        _until = ClientUntil;
        Write.Start();
    }

    protected override bool PassToCore(object message)
    {
        switch (message)
        {
            case LevelReached:
                Write.OnLevelReached();
                return true;
            case YourTurn turn:
                Write.OnTurn(turn.Last);
                return true;
            case YourReply served:
                Write.OnReply(served.Reply);
                return true;
            case Stored { Entry: null or { Intent: null } } read:
                Write.OnRead(read.SeenAt(_readAt));
                return true;
            case ClientReply failure:
                Write.OnFailure(failure);
                return true;
            case ReplicaAnswer answer:
                Write.OnAnswer(answer);
                return true;
            case ReplicaReply own:
                Write.OnCopy(own is Held held ? new LocalCopy(held.Entry, IsInStep: true) : default);
                return true;
            case PermitDecided:
                Write.OnPermit();
                return true;
            case Alarm.Ringing ringing:
                Alarm.Take(ringing)?.Invoke();
                return true;
            case Deadline:
                Write.OnDeadline();
                return true;
            default:
                return false;
        }
    }

    private void TellClient(ClientReply reply)
    {
        ballots.Metrics.CountReply(reply);
        ReplyTo.Tell(reply, ActorRefs.NoSender);
    }

    private void StartTimer() => Coordinator.Schedule(_timerDue = _until, Deadline.Passed);

    private sealed record PermitDecided;
}
