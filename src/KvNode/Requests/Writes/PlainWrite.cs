using KvNode.Logging;
using KvNode.Peers;

namespace KvNode.Requests;

/// <summary>
/// The rules of one PUT or DELETE without a condition. It stamps an entry, sends it to its replicas, answers the client
/// at <c>ack</c> acknowledgements, and then waits for the rest to learn who needs a hint. <see cref="WriteQuorum"/>
/// counts the answers of each round.
/// </summary>
internal sealed class PlainWrite(IWriteHost host, IWriteClock clock)
{
    private WriteQuorum _quorum = new(host.Quorum);
    private VersionStatus _status;
    private TimeSpan _until;

    /// <summary>Null before it is stamped, and once a ballot has taken over.</summary>
    private Entry? _entry;

    /// <summary>The restamped entry that a replica was last asked to store instead of the old version.</summary>
    private Entry? _replacement;

    /// <summary>A replica may have promised a ballot above the entry.</summary>
    private bool _hasMetPromise;

    /// <summary>The entry will be restamped with its real time once the node has heard from a peer.</summary>
    private bool _isProvisional;

    /// <summary>What is known about the entry's version.</summary>
    private enum VersionStatus : byte
    {
        /// <summary>It comes from this node's clock alone, so an earlier write may have a higher one.</summary>
        Unchecked,

        /// <summary>It is above that of every write that ended before this one began.</summary>
        AboveEarlier,

        /// <summary>Replicas of a former ring may hold it, so nobody can say that it is dead.</summary>
        Pinned,
    }

    public WriteStage Stage { get; private set; }

    /// <summary>A write whose last replacement is not its entry waits for the outcome in the old ring.</summary>
    private bool MayMove => Stage == WriteStage.Asking && (_replacement is null || _replacement == _entry);

    private string Silence => Deadline.Explain(host.Request.Timeout);

    public void Start()
    {
        if (host.Quorum.Ack > 1 && !clock.IsCompared)
        {
            // Nobody else can be asked yet, and this node alone is not enough.
            Refuse(NotApplied(Peer.NoPeerHeard));
            return;
        }

        _until = host.StartDeadline();
        Begin();
    }

    public void OnAlarm()
    {
        if (Stage != WriteStage.AwaitingTime)
            return;
        if (clock.MustWait(host.Request))
            AwaitTime();
        else
            Begin();
    }

    /// <param name="newest">The newest version that a quorum has reported; null = no quorum has answered.</param>
    public void OnProbed(Version? newest)
    {
        if (Stage == WriteStage.Probing)
            Stamp(newest);
    }

    public void OnAnswer(ReplicaAnswer answer)
    {
        if (answer.IsMoved && answer.Round == _quorum.Round && MayMove)
            Move();
        else if (Stage is WriteStage.Asking or WriteStage.Answered)
            Count(answer);
    }

    public void OnDeadline()
    {
        if (Stage is WriteStage.Probing or WriteStage.AwaitingTime)
        {
            var isProbing = Stage == WriteStage.Probing;
            Refuse(NotApplied(isProbing ? $"the lookup of the key's version got {Silence}" : IWriteClock.Unchecked));
            return;
        }

        // No time is left for a ballot.
        _hasMetPromise = false;
        _quorum = _quorum.GiveUp(Silence);
        Proceed();
    }

    /// <summary>Leaves the hints. Call it once: when the write is done, or is abandoned at any stage.</summary>
    public void End()
    {
        if (_isProvisional)
            clock.EndProvisional();
        if (_entry is null)
            return;
        if (_quorum.FinalAction() is { Count: > 0 } missed)
            host.HintMissed(_entry, missed);
        if (host.IsMoving && _quorum.Verdict == WriteVerdict.Acknowledged)
            host.HintNewOwners(_entry);
    }

    private void Begin()
    {
        if (host.AsksForVersion)
        {
            Stage = WriteStage.Probing;
            host.Probe(_until);
        }
        else
        {
            Stamp(above: null);
        }
    }

    /// <summary>Each check follows the taking of the version, since the machine may be paused at any moment.</summary>
    /// <param name="above">The newest version that a quorum has reported, if one was asked.</param>
    private void Stamp(Version? above)
    {
        var request = host.Request;
        _isProvisional = clock.TryBeginProvisional(request.Key);
        if (above is { } newest)
            clock.Observe(newest);
        if (request.Window is { } window)
            clock.Observe(window.Lowest);
        if (!clock.TryNext(out var version))
            Refuse(new Unavailable(clock.Hindrance, host.RetryAfter));
        else if (!request.MayHave(version))
            Refuse(new ConditionFailed(version, 0, host.Quorum.From));
        // A write that this node alone may acknowledge must work without any peer, and so never waits.
        else if (host.Quorum.Ack > 1 && clock.MustWait(request))
            AwaitTime();
        else if (clock.IsTooLateFor(request))
            Refuse(new Unavailable(IWriteClock.TooLate, host.RetryAfter));
        else
            Send(version, version > above ? VersionStatus.AboveEarlier : VersionStatus.Unchecked);
    }

    private void Send(Version version, VersionStatus status)
    {
        Stage = WriteStage.Asking;
        _status = status;
        _entry = clock.Stamp(host.Request, version);
        AskAll();
    }

    private void AwaitTime()
    {
        Stage = WriteStage.AwaitingTime;
        if (host.HasQuorum)
            host.SetAlarm(IWriteClock.Recheck);
        else
            Refuse(NotApplied(IWriteClock.Unchecked));
    }

    private void AskAll()
    {
        var request = new WriteReplica(_entry!)
        {
            // That a new owner once showed the entry does not place it before what was written meanwhile.
            MustHold = _status == VersionStatus.Pinned,
            Ring = host.RingVersion,
            Deadline = _until,
        };
        for (var replica = 0; replica < _quorum.Quorum.From; replica++)
        {
            if (_quorum.IsToBeAsked(replica))
                host.Ask(_quorum.Round, replica, request);
        }
    }

    /// <summary>Discards the answers so far, and sends the same version to the key's new replicas.</summary>
    private void Move()
    {
        host.Renew();
        _quorum = _quorum.Moved(host.Quorum);
        _status = VersionStatus.Pinned;
        AskAll();
    }

    private void Count(ReplicaAnswer answer)
    {
        var reply = answer.Reply;
        if (reply is Superseded superseded)
        {
            clock.Observe(superseded.Version);
            _hasMetPromise |= superseded.IsPromised;
            // As if the replica had taken this entry just before the newer one.
            if (_status == VersionStatus.AboveEarlier && superseded.IsOverwritten)
                reply = new Journaled(_entry!.Version);
        }

        _quorum = _quorum.Add(answer.Round, answer.Replica, reply);
        Proceed();
    }

    private void Proceed()
    {
        if (Stage == WriteStage.Asking)
            Decide();
        if (Stage == WriteStage.Answered && _quorum.IsComplete)
            Stage = WriteStage.Done;
    }

    private void Decide()
    {
        switch (_quorum.Verdict)
        {
            case WriteVerdict.Acknowledged:
                Answer(_quorum.Acknowledgement(_entry!.Version));
                break;
            case WriteVerdict.Waiting when _hasMetPromise && _quorum.IsOutvoted:
                // A ballot needs only a majority, while restamping would wait for the slowest replica.
                TryFinishByBallot();
                break;
            case WriteVerdict.Failed:
                Fail(_quorum);
                break;
            case WriteVerdict.StampAnew or WriteVerdict.Replace:
                Restamp();
                break;
            case WriteVerdict.Replaced:
                RarePaths.Note(RarePath.VersionReplaced);
                BeginRound(_replacement!);
                break;
        }
    }

    /// <summary>Replicas hold a newer version.</summary>
    private void Restamp()
    {
        RarePaths.Note(RarePath.RestampDue);
        if (_status == VersionStatus.Pinned || !TryTakeAbove(_quorum.Newest, out var version))
            Fail(_quorum.GiveUp("no answer yet"));
        else if (_quorum.Verdict == WriteVerdict.StampAnew)
            BeginRound(StampedAnew(version));
        else
            Replace(_entry!.Restamp(version));
    }

    private bool TryTakeAbove(Version newest, out Version version)
    {
        // The clock is past a replica's newer version, unless that is too far ahead to follow.
        if (!clock.TryNext(out version) || version <= newest)
            return false;
        // The write's window has ended.
        if (!host.Request.MayHave(version))
            return false;
        // Its sender may have given up.
        return host.Request.NotAfter is null || !(clock.IsInDoubt || clock.IsTooLateFor(host.Request));
    }

    /// <summary>A provisional write's expiry would not be corrected under a final version.</summary>
    private Entry StampedAnew(Version version) =>
        _isProvisional ? clock.Stamp(host.Request, version) : _entry!.Restamp(version);

    private void Replace(Entry entry)
    {
        var replica = _quorum.Replaceable;
        _replacement = entry;
        _quorum = _quorum.Replacing();
        var request = new ReplaceReplica(entry, _entry!.Version) { Ring = host.RingVersion, Deadline = _until };
        host.Ask(_quorum.Round, replica, request);
    }

    /// <summary>The previous version is dead.</summary>
    private void BeginRound(Entry restamped)
    {
        _entry = restamped;
        _quorum = _quorum.NextRound();
        AskAll();
    }

    private void Fail(WriteQuorum quorum)
    {
        if (!TryFinishByBallot())
            Answer(quorum.Response(_entry!.Version, host.NameOf));
    }

    /// <summary>After an unanswered replacement two versions may surface, and a ballot can judge only one.</summary>
    private bool TryFinishByBallot()
    {
        if (!_hasMetPromise || _quorum.IsReplacing || !host.SuitsBallot)
            return false;
        host.FinishByBallot(_entry!.Version, isTraceable: _status != VersionStatus.Pinned, _until);
        // It leaves no hints, which would count as shown.
        Stage = WriteStage.Done;
        _entry = null;
        return true;
    }

    private NotEnoughReplicas NotApplied(string reason) =>
        new(host.Quorum.Ack, 0, host.Quorum.From, OutcomeUnknown: false, reason);

    private void Refuse(ClientReply reply)
    {
        Stage = WriteStage.Done;
        host.Answer(reply);
    }

    private void Answer(ClientReply reply)
    {
        Stage = WriteStage.Answered;
        host.Answer(reply);
    }
}
