using KvNode.Logging;
using KvNode.Requests;

namespace KvNode.Ballots;

/// <summary>
/// The rules of one PATCH, one conditional PUT or DELETE, or a plain one that has met a promise. It waits for the
/// key's turn on this node, and holds a <see cref="BallotSeries"/> until one ballot has an outcome or time is up.
/// <see cref="Ballots.Opening"/> decides how each try begins, and <see cref="BallotQuorum"/> each step of a ballot.
/// </summary>
internal sealed class ConditionalWrite(IBallotHost host, IWriteClock clock)
{
    private readonly BallotSeries _ballots = new(host, clock);
    private Turn? _turn;

    /// <summary>
    /// True until the client is answered, at its deadline at the latest. A read or a ballot may go on after that, for
    /// the sake of the queued requests.
    /// </summary>
    private bool _clientWaits = true;

    /// <summary>The value of <see cref="KeyQueues.Arrivals"/> when the running read, ballot or write began.</summary>
    private long _arrivals;

    /// <summary>Whether the present pause is for this node's copy.</summary>
    private bool _awaitsCopy;

    public ConditionalStage Stage { get; private set; }

    /// <summary>What this request, or one before it, has last found out about the key.</summary>
    public Observation? Observation { get; private set; }

    private Opening Opening => field ??= new Opening(host, clock, _ballots);

    public void Start()
    {
        if (host.Ring.AllowsConditions)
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
        _ballots.Leader = host.Request is AddEntity ? _turn : null;
    }

    public void OnTurn(Observation? last)
    {
        if (Stage != ConditionalStage.Queueing)
            return;
        Observation = last;
        if (_turn is { IsTaken: true })
            Answer(_ballots.Failure("the coordinator stopped after sending the sum") with { OutcomeUnknown = true });
        else
            Begin();
    }

    /// <summary>An earlier increment's ballot has served this one too.</summary>
    public void OnReply(ClientReply reply)
    {
        if (Stage == ConditionalStage.Queueing)
            Answer(reply);
    }

    public void OnCopy(LocalCopy copy)
    {
        if (Stage != ConditionalStage.Pausing || !_awaitsCopy)
            return;
        host.ClearAlarm();
        Begin(copy);
    }

    /// <param name="read"><see cref="Found"/> or <see cref="NotFound"/>.</param>
    public void OnRead(ClientReply read)
    {
        if (Stage != ConditionalStage.Reading)
            return;
        var entry = (read as Found)?.Entry;
        Observe(entry?.Tag, read.Acks, read.From, Counter.Read(entry));
        if (!_clientWaits)
            Stage = ConditionalStage.Done;
        else if (Precheck.Refusal(host.Request, read) is { } refusal)
            Answer(refusal);
        else if (host.TryCharge(entry))
            Vote();
        else
            Refuse(MemoryLease.Refusal);
    }

    /// <summary>The level cannot be raised, or the read has failed or met an intent. Nothing was written.</summary>
    public void OnFailure(ClientReply failure)
    {
        if (Stage is ConditionalStage.AwaitingLevel or ConditionalStage.Reading)
            Answer(failure);
    }

    public void OnAnswer(ReplicaAnswer answer)
    {
        if (answer.Reply is Superseded newer)
            clock.Observe(newer.Version);
        if (!_ballots.TryCount(answer))
            return;
        switch (Stage)
        {
            case ConditionalStage.Voting or ConditionalStage.AwaitingPermit when answer.IsMoved:
                Pause(TimeSpan.Zero);
                break;
            case ConditionalStage.Voting when answer.Reply is Promised promise && !FitsInMemory(promise):
                Refuse(MemoryLease.Refusal);
                break;
            case ConditionalStage.Voting:
                Decide();
                break;
            case ConditionalStage.Answered when _ballots.IsComplete:
                Stage = ConditionalStage.Done;
                break;
        }
    }

    public void OnPermit()
    {
        if (Stage != ConditionalStage.AwaitingPermit)
            return;
        host.ClearAlarm();
        Stage = ConditionalStage.Voting;
        Decide();
    }

    public void OnAlarm()
    {
        switch (Stage)
        {
            case ConditionalStage.Pausing:
                Begin(_awaitsCopy ? default(LocalCopy) : null);
                break;
            case ConditionalStage.Voting:
                _ballots.Last!.Quorum.LosePatience();
                Decide();
                break;
            case ConditionalStage.AwaitingPermit:
                RarePaths.Note(RarePath.TransactionPrepareLapsed);
                host.WithdrawPermit();
                break;
        }
    }

    public void OnDeadline()
    {
        if (_clientWaits)
            Tell(_ballots.Withdraw(Stage));
        if (Stage == ConditionalStage.Reading || host.TryAwaitLaterDeadline())
            return;
        if (Stage < ConditionalStage.Answered)
            Fail(_ballots.WhyLate(Stage));
        Stage = ConditionalStage.Done;
    }

    /// <summary>Leaves the hints. Call it once: when the write is done, or is abandoned at any stage.</summary>
    public void End()
    {
        if (_ballots.Last is not { } last)
            return;
        host.Abandon(last.Quorum.Ballot);
        last.LeaveHints();
    }

    /// <param name="copy">What the wait for this node's copy has brought; null if there was no such wait.</param>
    private void Begin(LocalCopy? copy = null)
    {
        _awaitsCopy = false;
        _arrivals = host.Queues.Arrivals;
        switch (Opening.Choose(Observation, _turn, copy))
        {
            case FirstStep.Answer(var reply):
                Answer(reply);
                break;
            case FirstStep.Pause(var pause):
                Pause(pause);
                break;
            case FirstStep.LoadCopy:
                LoadCopy();
                break;
            case FirstStep.Read:
                Stage = ConditionalStage.Reading;
                host.Read();
                break;
            case FirstStep.Vote:
                Vote();
                break;
        }
    }

    /// <summary>
    /// Reserves memory for the value in a promise, which an increment may not have read before. A request with an
    /// attempt goes on regardless, since it must find out the attempt's fate.
    /// </summary>
    private bool FitsInMemory(Promised promise) => _ballots.HasAttempt || host.TryCharge(promise.Entry);

    private void Pause(TimeSpan pause)
    {
        Stage = ConditionalStage.Pausing;
        host.SetAlarm(pause);
    }

    /// <summary>The copy usually spares the quorum read. If it is slow to come, that read is made after all.</summary>
    private void LoadCopy()
    {
        _awaitsCopy = true;
        Pause(host.Settings.Patience);
        host.LoadCopy();
    }

    private void Vote()
    {
        Stage = ConditionalStage.Voting;
        if (!_ballots.TryPrepare(out var failure))
            Answer(failure);
    }

    private void Decide()
    {
        var ballot = _ballots.Last!;
        var quorum = ballot.Quorum;
        var from = ballot.Quorum.Acceptors.Owners.From;
        switch (_ballots.Next())
        {
            case BallotStep.WaitBriefly when !host.IsAlarmSet:
                host.SetAlarm(_ballots.Patience);
                break;
            case BallotStep.AwaitPermit:
                AwaitPermit();
                break;
            case BallotStep.Write:
                host.ClearAlarm();
                _arrivals = host.Queues.Arrivals;
                _ballots.Write();
                break;
            case BallotStep.Lift:
                Lift(ballot);
                break;
            case BallotStep.Applied:
                if (ballot.Written is { } entry && (entry.IsTombstone || entry.IsLiveAt(clock.ExpiryTime)))
                    Observe(entry.IsTombstone ? null : entry.Tag, quorum.Acks, from);
                Answer(_ballots.Acknowledgement());
                break;
            case BallotStep.Refused:
                Answer(Observe(quorum.LiveTag, quorum.Acks, from));
                break;
            case BallotStep.Delayed:
                Answer(quorum.Delay!);
                break;
            case BallotStep.Blocked or BallotStep.Amended:
                Answer(new Stored(quorum.Lifted, quorum.Acks, from));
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

    /// <summary>Rivals wait meanwhile, so it waits no longer than any ballot may for its remaining replicas.</summary>
    private void AwaitPermit()
    {
        RarePaths.Note(RarePath.TransactionPrepared);
        Stage = ConditionalStage.AwaitingPermit;
        host.SetAlarm(_ballots.Patience);
        host.AwaitPermit();
    }

    /// <summary>
    /// A released ballot passes the turn on at once. It need not win, since whatever outranks its lift closes the
    /// promises too.
    /// </summary>
    private void Lift(Ballot ballot)
    {
        host.ClearAlarm();
        ballot.Lift();
        if (ballot.Quorum.Permit == Permit.Withdrawn)
            Refuse(Opening.Released);
        else
            Decide();
    }

    private ConditionFailed Observe(Version? tag, int acks, int from, long? sum = null)
    {
        Observation = new Observation(new ConditionFailed(tag, acks, from), _arrivals) { Sum = sum };
        return Observation.State;
    }

    private void Refuse(string reason) => Answer(_ballots.Refusal(reason));

    private void Fail(string reason) => Answer(_ballots.Failure(reason));

    private void Answer(ClientReply outcome)
    {
        var reply = _ballots.Settle(outcome, _arrivals);
        if (_clientWaits)
            Tell(reply);
        Stage = _ballots.IsComplete ? ConditionalStage.Done : ConditionalStage.Answered;
        host.LeaveQueue();
    }

    private void Tell(ClientReply reply)
    {
        _clientWaits = false;
        host.Answer(reply);
    }
}
