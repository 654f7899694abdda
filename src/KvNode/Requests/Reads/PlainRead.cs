namespace KvNode.Requests;

/// <summary>
/// The rules of one GET. It asks the <c>ack</c> replicas expected to answer fastest, and one more for each that fails
/// or is slow. It writes the newest entry back to the stale ones, answers the client, and then waits for all that were
/// asked. After some reads the other replicas are asked as well, so that they do not stay stale.
/// <see cref="ReadQuorum"/> counts the answers.
/// </summary>
/// <param name="until">The deadline, by the host's clock.</param>
internal sealed class PlainRead(IReadHost host, TimeSpan until)
{
    private ReadQuorum _quorum = new(host.Quorum);
    private ReadReplica _read = new(host.Request.Key) { Ring = host.RingVersion, Deadline = until };
    private Stage _stage;
    private bool _peerLacksMemory;

    /// <summary>A new round begins only when the ring's members change.</summary>
    private int _round = 1;

    /// <summary>
    /// The time by which expiry is judged. It is taken before any replica is asked: by the time of the last answer, a
    /// value that the replicas have shown may have expired, although the key was renewed in time.
    /// </summary>
    private long _judgedAt;

    private enum Stage : byte
    {
        Asking,

        /// <summary>The client has its answer. Late replicas may still be repaired.</summary>
        Answered,

        Done,
    }

    public bool IsDone => _stage == Stage.Done;

    /// <inheritdoc cref="ReadQuorum.Newest"/>
    public Entry? Newest => _quorum.Newest;

    private bool MayHedge => _stage == Stage.Asking && _quorum.Unasked > 0;

    /// <summary>For a majority, an entry with an intent is not the answer yet, even if it has expired.</summary>
    private bool IsUnresolved => host.Request.IsStep || (Newest?.Intent is not null && host.Quorum.IsMajority);

    private Unavailable NoMemory => new(MemoryLease.Refusal, host.Settings.RetryAfter);

    /// <inheritdoc cref="ReadQuorum.HasHeard"/>
    public bool HasHeard(int replica) => _quorum.HasHeard(replica);

    public void Start()
    {
        _judgedAt = host.ExpiryTime;
        host.Extra.Earn(host.Quorum.Ack);
        Proceed(host.ExpectedHere);
        Schedule();
    }

    public void OnAnswer(ReplicaAnswer answer)
    {
        if (answer.Round != _round)
            return;
        if (_stage == Stage.Asking && answer.IsMoved)
            Move();
        else if (answer.Reply is Held { Entry: { } entry } && !TryCharge(entry))
            EndWithoutMemory();
        else
            Count(answer);
    }

    public void OnHedgeDue()
    {
        var awaitsFirst = host.Insists && _quorum.IsOutstanding(0);
        if (MayHedge && !awaitsFirst && TryAffordHedge())
            TryAskOneMore();
        Schedule();
    }

    public void OnDeadline()
    {
        _quorum = _quorum.GiveUp(Deadline.Explain(host.Request.Timeout));
        Proceed();
    }

    /// <summary>
    /// A replica with a long queue at its disk answers reads quickly, but is stale, and takes no write-back in time.
    /// </summary>
    private bool TryAffordHedge() =>
        _quorum.Acks >= host.Quorum.Ack && _read.Deadline - host.Now < host.Request.Timeout * 0.9
            ? host.Extra.TryHedgeWriteBack()
            : host.Extra.TryHedge();

    /// <summary>A value's size is known only once a replica has sent it. The response holds a second copy.</summary>
    private bool TryCharge(Entry entry) =>
        host.Request.Memory is not { } lease
        || entry.Value.Length <= lease.MaxUncharged || lease.TryGrowTo(2L * entry.Value.Length);

    private void EndWithoutMemory()
    {
        if (_stage == Stage.Asking)
            Answer(NoMemory);
        _stage = Stage.Done;
    }

    private void Count(ReplicaAnswer answer)
    {
        _peerLacksMemory |= answer.Reply is ReplicaFailed { Kind: FailureKind.OutOfMemory };
        if (answer.Reply is Held { Entry: { } entry })
            host.Observe(entry.Version);
        else if (answer.Reply is Journaled)
            host.Extra.CountWriteBack();
        _quorum = _quorum.Add(answer.Replica, answer.Reply);
        Proceed();
    }

    /// <summary>The ring's members have changed: starts over with the key's new replicas.</summary>
    private void Move()
    {
        host.Renew();
        _read = _read with { Ring = host.RingVersion };
        _quorum = new ReadQuorum(host.Quorum);
        _round++;
        Proceed();
    }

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
                    Answer(_quorum.Response(_judgedAt, host.NameOf));
                    break;
                default:
                    if (_stage == Stage.Answered && _quorum.IsComplete)
                        _stage = Stage.Done;
                    return;
            }
        }
    }

    private void Answer(ClientReply reply)
    {
        _stage = Stage.Answered;
        if (_peerLacksMemory && reply is NotEnoughReplicas)
        {
            host.Request.Memory?.Lacked = MemoryLease.UnknownSize;
            reply = NoMemory;
        }

        // While the first replica's disk hangs, every read needs its hedge.
        if (reply is Found found && _quorum.HasHeard(0))
            host.Extra.Discount(host.Quorum.Ack, found.Entry.Value.Length);
        var hasSucceeded = reply is Found or NotFound;
        host.Answer(hasSucceeded && IsUnresolved ? new Stored(Newest, reply.Acks, reply.From) : reply);
        if (hasSucceeded && _quorum.Unasked is var others and > 0 && host.Extra.TryCompare(others, host.OwnMedian))
        {
            while (TryAskOneMore())
            {
                // The condition asks every remaining replica.
            }
        }
    }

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
        host.Ask(_round, replica, known == Version.None ? _read : _read with { Known = known });
    }

    private void WriteBack(int replica, Entry newest)
    {
        var write = new WriteReplica(newest, IsWriteBack: true) { Ring = host.RingVersion, Deadline = _read.Deadline };
        host.Ask(_round, replica, write);
    }

    /// <summary>One timer: for the next hedge while there is somebody left to ask, then for the deadline.</summary>
    private void Schedule()
    {
        var now = host.Now;
        var hedge = HedgeAfter();
        if (MayHedge && hedge < _read.Deadline - now)
            host.ScheduleHedge(now + hedge);
        else
            host.ScheduleDeadline();
    }

    /// <summary>
    /// Unless configured, the highest 95th percentile among the outstanding replicas. It is capped, or a replica that
    /// is always slow would switch hedging off.
    /// </summary>
    private TimeSpan HedgeAfter()
    {
        var settings = host.Settings.Reads;
        if (settings.HedgeAfter is { } configured)
            return configured;
        var hedge = settings.HedgeAfterMin;
        for (var replica = 0; replica < _quorum.Quorum.From; replica++)
        {
            if (_quorum.IsOutstanding(replica) && host.Percentile95Of(replica) is var latency && latency > hedge)
                hedge = latency;
        }

        return hedge < settings.HedgeAfterMax ? hedge : settings.HedgeAfterMax;
    }
}
