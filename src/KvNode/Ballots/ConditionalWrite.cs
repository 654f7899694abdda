using KvMessages.Client;
using KvMessages.Replica;
using KvNode.Requests;
using KvNode.Ring;

namespace KvNode.Ballots;

/// <summary>
/// The rules of one conditional PUT or DELETE, or of a plain one that has met a promise. It waits for the key's turn on
/// this node, and holds a <see cref="BallotSeries"/> until one ballot has an outcome or the deadline has passed.
/// <see cref="BallotQuorum"/> decides each step of a ballot.
/// </summary>
internal sealed class ConditionalWrite(IBallotPlan plan, IWriteClock clock, IBallotHost host)
{
    private const string Apart =
        "no peer has answered this node since it started, or it is still restamping provisional writes";

    private readonly BallotSeries _ballots = new(plan, clock, host);
    private long _turn;

    /// <summary>The requests that had entered a queue when the running read or ballot began.</summary>
    private long _arrivals;

    /// <summary>Until then the request lets another node's ballot go first; null = it has met none yet.</summary>
    private TimeSpan? _yieldsUntil;

    public ConditionalStage Stage { get; private set; }

    /// <summary>What this request, or one before it, has last found out about the key.</summary>
    public Sighting? Sighting { get; private set; }

    public void Start()
    {
        if (plan.Ring.Allows(RingLevel.Conditions))
            OnLevelReached();
        else
            host.RaiseLevel();
    }

    public void OnLevelReached()
    {
        if (Stage != ConditionalStage.AwaitingLevel)
            return;
        Stage = ConditionalStage.Queueing;
        _turn = host.EnterQueue();
    }

    public void OnTurn(Sighting? last)
    {
        if (Stage != ConditionalStage.Queueing)
            return;
        Sighting = last;
        Begin();
    }

    /// <param name="read"><see cref="Found"/> or <see cref="NotFound"/>.</param>
    public void OnRead(ClientReply read)
    {
        if (Stage != ConditionalStage.Reading)
            return;
        var entry = (read as Found)?.Entry;
        var state = See(entry?.Tag, read.Acks, read.From);
        if (!plan.Request.Condition!.Holds(state.Tag))
            Answer(state);
        else if (plan.TryCharge(entry))
            Vote();
        else
            Refuse(MemoryLease.Refusal);
    }

    /// <summary>The level cannot be raised, or the read has failed. No attempt is open in either case.</summary>
    public void OnFailure(ClientReply failure)
    {
        if (Stage is ConditionalStage.AwaitingLevel or ConditionalStage.Reading)
            Answer(failure);
    }

    public void OnAnswer(ReplicaAnswer answer)
    {
        if (answer.Reply is Superseded newer)
            clock.Observe(newer.Version);
        if (_ballots.Last?.TryCount(answer) != true)
            return;
        switch (Stage)
        {
            case ConditionalStage.Voting when answer.IsMoved:
                Pause(TimeSpan.Zero);
                break;
            case ConditionalStage.Voting:
                Decide();
                break;
            case ConditionalStage.Answered when _ballots.IsComplete:
                Stage = ConditionalStage.Done;
                break;
        }
    }

    public void OnAlarm()
    {
        switch (Stage)
        {
            case ConditionalStage.Pausing:
                Begin();
                break;
            case ConditionalStage.Voting:
                _ballots.Last!.Quorum.LosePatience();
                Decide();
                break;
        }
    }

    public void OnDeadline()
    {
        if (Stage < ConditionalStage.Answered)
            Fail(_ballots.WhyLate(isVoting: Stage == ConditionalStage.Voting));
        Stage = ConditionalStage.Done;
    }

    /// <summary>Leaves the hints. Call it once: when the write is done, or is abandoned at any stage.</summary>
    public void End() => _ballots.Last?.LeaveHints(plan);

    private void Begin()
    {
        // Only a ballot may refuse a request with an attempt, which may itself have made the condition false.
        var condition = plan.IsClosing || _ballots.HasAttempt ? null : plan.Request.Condition;
        _arrivals = plan.Arrivals;
        if (Sighting?.Refuses(_turn, condition) == true)
            Answer(Sighting.State);
        else if (clock.IsApart)
            Refuse(Apart);
        else if (Yields())
            Pause(BallotPause.Shortest);
        else if (condition is not null)
            ReadOrVote(condition);
        else
            Vote();
    }

    private bool Yields() =>
        !plan.IsClosing && plan.IsContended && host.Now < (_yieldsUntil ??= host.Now + plan.Settings.Patience);

    private void Pause(TimeSpan pause)
    {
        Stage = ConditionalStage.Pausing;
        host.SetAlarm(pause);
    }

    private void ReadOrVote(Condition condition)
    {
        var isLikely = plan.IsLikely(condition, out var held);
        if (!plan.TryCharge(held))
            Refuse(MemoryLease.Refusal);
        else if (isLikely)
            Vote();
        else
            Read();
    }

    private void Read()
    {
        Stage = ConditionalStage.Reading;
        host.Read();
    }

    private void Vote()
    {
        Stage = ConditionalStage.Voting;
        if (_ballots.Prepare() is { } failure)
            Answer(failure);
    }

    private void Decide()
    {
        var ballot = _ballots.Last!;
        var (quorum, from) = (ballot.Quorum, ballot.Quorum.Acceptors.Owners.From);
        switch (_ballots.Next())
        {
            case BallotStep.WaitBriefly when !host.IsAlarmSet:
                host.SetAlarm(plan.Settings.Patience);
                break;
            case BallotStep.Write:
                host.ClearAlarm();
                _arrivals = plan.Arrivals;
                _ballots.Write();
                break;
            case BallotStep.Lift:
                host.ClearAlarm();
                ballot.Lift();
                Decide();
                break;
            case BallotStep.Applied:
                if (ballot.Written is { } entry && (entry.IsTombstone || entry.IsLiveAt(clock.ExpiryTime)))
                    See(entry.IsTombstone ? null : entry.Tag, quorum.Acks, from);
                Answer(_ballots.Acknowledgement());
                break;
            case BallotStep.Refused:
                Answer(See(quorum.LiveTag, quorum.Acks, from));
                break;
            case BallotStep.Continue:
                Pause(TimeSpan.Zero);
                break;
            case BallotStep.Conflict:
                Pause(_ballots.CountConflict());
                break;
            case BallotStep.Undecided:
                Fail("the key was overwritten, and too few replicas can tell whether this write was applied first");
                break;
            case BallotStep.Failed:
                Fail(quorum.Explain("no answer yet"));
                break;
        }
    }

    private ConditionFailed See(Version? tag, int acks, int from)
    {
        Sighting = new Sighting(new ConditionFailed(tag, acks, from), _arrivals);
        return Sighting.State;
    }

    private void Refuse(string reason) => Answer(_ballots.Refusal(reason));

    private void Fail(string reason) => Answer(_ballots.Failure(reason));

    private void Answer(ClientReply reply)
    {
        Stage = _ballots.IsComplete ? ConditionalStage.Done : ConditionalStage.Answered;
        host.Answer(reply);
    }
}
