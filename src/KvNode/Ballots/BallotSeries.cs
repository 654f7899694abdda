using System.Diagnostics.CodeAnalysis;
using KvNode.Requests;

namespace KvNode.Ballots;

/// <summary>
/// The ballots of one request. Each passes its <see cref="Attempt"/> on to the next. So the write applies at most once,
/// and the client is never told "not applied" while the write may still take effect.
/// </summary>
internal sealed class BallotSeries(IBallotHost host, IWriteClock clock)
{
    private SentEntry _attempt = host.Inherited;
    private int _conflicts;
    private TimeSpan? _began;

    /// <summary>The time by which the basis was last judged may have been wrong.</summary>
    private bool _wasInDoubt;

    /// <summary>The increments whose sum is the attempt, or which the last ballot has all refused.</summary>
    private IncrementGroup? _group;

    /// <summary>
    /// The request's turn in the key's queue if it is an increment; otherwise null. An increment's ballots also serve
    /// the increments that are queued behind it.
    /// </summary>
    public Turn? Leader { get; set; }

    /// <summary>Null before the first ballot.</summary>
    public Ballot? Last { get; private set; }

    /// <summary>Whether a replica may hold the request's entry.</summary>
    public bool HasAttempt => _attempt.Tag != Version.None;

    /// <summary>Whether every replica has answered its last request.</summary>
    public bool IsComplete => Last?.Quorum.IsComplete != false;

    /// <summary>
    /// How long to wait for the remaining replicas: as long as the request's ballots have taken so far, up to a quarter
    /// of its timeout, but at least <c>kv.conditions.patience</c>.
    /// </summary>
    public TimeSpan Patience => TimeSpan.FromTicks(Math.Max(
        host.Settings.Patience.Ticks, Math.Min((host.Now - _began!.Value).Ticks, host.Request.Timeout.Ticks / 4)));

    /// <summary>Begins the next ballot.</summary>
    /// <param name="failure">The client's answer if no ballot can be held.</param>
    public bool TryPrepare([NotNullWhen(false)] out ClientReply? failure)
    {
        failure = null;
        var ring = host.Ring;
        var acceptors = Acceptors.Of(ring, host.Request.Key.Partition, host.Replication, host.IsClosing);
        // Unless a majority is up, a ballot would only leave promises that nobody can close.
        if (!acceptors.IsMajority(position => host.WhyDown(acceptors.Nodes[position]) is null))
            failure = Failure(string.Join("; ", acceptors.Nodes.Select(host.WhyDown).OfType<string>()));
        else if (!clock.TryNext(out var version))
            failure = Refusal(clock.Hindrance);
        else if (!host.Request.MayHave(version))
            failure = Refusal("the write's window ended while another write of the key held it up");
        else if (clock.IsTooLateFor(host.Request))
            failure = Refusal(IWriteClock.TooLate);
        else
            Prepare(ring, acceptors, version);
        return failure is null;
    }

    private void Prepare(HashRing ring, Acceptors acceptors, Version version)
    {
        var key = host.Request.Key;
        var isTraceable = _attempt.Ring is { } sentIn && host.Replication.HasSameReplicas(ring, sentIn);
        var attempt = new Attempt(_attempt.Tag, isTraceable);
        var quorum = new BallotQuorum(key, acceptors, version, host.Request.Condition, attempt)
        {
            PreparedAt = clock.ExpiryTime,
            MayWrite = IsTimely,
            DelayFor = basis => EarlyExpiry.Refusal(host.Request.Condition, basis, clock),
            UsesBasis = host.Request is AddEntity,
            Amendment = (host.Request as AmendEntity)?.Change,
        };
        Last = new Ballot((Last?.Number ?? 0) + 1, quorum, ring, host);
        _began ??= host.Now;
        // In a backlog the leader has waited longest, and has little time left. So its ballot gets the latest deadline
        // of the queued increments; otherwise no ballot might ever finish.
        if (Leader is not null && !HasAttempt)
            host.ExtendDeadline(host.Queues.LastDeadline(Leader));
        host.CountBallot();
        Last.Prepare(key);
    }

    /// <inheritdoc cref="Ballot.TryCount"/>
    public bool TryCount(ReplicaAnswer answer)
    {
        if (Last is not { Quorum.IsAccepted: var wasAccepted } || !Last.TryCount(answer))
            return false;
        if (!wasAccepted && Last.Quorum.IsAccepted)
            host.WriteTime = host.Now - Last.AskedAt;
        return true;
    }

    public BallotStep Next()
    {
        // First, since the doubt may end just after a wrong time was read.
        _wasInDoubt = clock.MustWait(host.Request);
        Last!.Quorum.Permit = host.Permit;
        // By its own time, a node that was paused could add to a counter that has expired, and keep that expiry.
        var step = Last.Quorum.Next(clock.LatestTime);
        if (step is BallotStep.Write or BallotStep.Continue or BallotStep.Blocked)
        {
            // Any earlier attempt is dead, and a firm entry outranks it. So its increments may be added up again.
            _group?.Disband();
            _group = null;
        }

        if (step == BallotStep.Write && Leader is not null)
        {
            // Estimate the write's duration by the shorter of two times, since either may be too long: the node's last
            // write may be long ago, and this prepare may have waited for another node's claim.
            var expected = TimeSpan.FromTicks(Math.Min(host.WriteTime.Ticks, (host.Now - Last.AskedAt).Ticks));
            _group = new IncrementGroup(host.Queues, Leader, Last.Quorum.Live, host.Now + expected);
            step = _group.Put is null ? Last.Quorum.Decline() : step;
        }

        _attempt = _attempt with { Tag = Last.Quorum.Attempt.Tag };
        return step;
    }

    /// <summary>Sends the entry of the request or its group, which becomes the attempt.</summary>
    public void Write()
    {
        var quorum = Last!.Quorum;
        var request = host.Request is ExpireEntity change ? change.ToPut(quorum.Live!) : _group?.Put ?? host.Request;
        if (_group is not null)
            host.ExtendDeadline(_group.Until);
        var entry = KeptExpiry.Apply(request, clock.Stamp(request, quorum.Ballot), quorum.Live);
        _attempt = new SentEntry(entry.Tag, entry.ExpiresAt, Last.Ring);
        Last.Write(entry);
    }

    /// <returns>The pause before the next ballot.</returns>
    public TimeSpan CountConflict()
    {
        host.CountConflict();
        // Pause only after every second conflict. A refusal moves a slow clock past the rival's ballot, but the clock
        // would fall behind again during a pause.
        var earlier = _conflicts++;
        return earlier % 2 == 0
            ? TimeSpan.Zero
            : BallotPause.After(Last!.Quorum.Ballot, earlier, host.Settings.MaxPause);
    }

    /// <summary>Answers the group, if there is one, and returns the request's own answer.</summary>
    public ClientReply Settle(ClientReply outcome, long arrivals)
    {
        if (_group is null)
            return outcome;
        if (_group.Settle(outcome, arrivals) is { } own)
            return own;
        var reason = $"too little of the timeout of {host.Request.Timeout.TotalMilliseconds} ms was left for the write";
        return Failure(reason) with { OutcomeUnknown = false };
    }

    public Written Acknowledgement() =>
        new(_attempt.Tag, Last!.Quorum.Acks, Last.Quorum.Acceptors.Owners.From) { ExpiresAt = _attempt.ExpiresAt };

    /// <summary>
    /// A 503, which says that nothing was written. If a replica may hold the request's entry, the answer is a failure
    /// with an unknown outcome instead.
    /// </summary>
    public ClientReply Refusal(string reason) =>
        HasAttempt ? Failure(reason) : new Unavailable(reason, host.Replication.RetryAfter);

    public NotEnoughReplicas Failure(string reason)
    {
        var (needed, from) = host.Replication.QuorumOf(host.Request, host.Ring);
        var acks = Math.Min(Last?.Quorum.Acks ?? 0, needed - 1);
        return new NotEnoughReplicas(needed, acks, from, OutcomeUnknown: HasAttempt, reason);
    }

    /// <summary>The answer at the request's own deadline. No group takes its increment after this.</summary>
    public NotEnoughReplicas Withdraw(ConditionalStage stage)
    {
        var isUnknown = Leader is null ? HasAttempt : !host.Queues.Withdraw(Leader);
        return Failure(WhyLate(stage)) with { OutcomeUnknown = isUnknown };
    }

    /// <summary>Why the request has missed its deadline, for a person.</summary>
    public string WhyLate(ConditionalStage stage)
    {
        var silence = Deadline.Explain(host.Request.Timeout);
        return stage switch
        {
            _ when _conflicts > 0 => $"{silence}: conflicted with other writes to the key {_conflicts} times",
            ConditionalStage.Pausing when clock.MustWait(host.Request) => IWriteClock.Unchecked,
            ConditionalStage.Voting when host.IsContended =>
                $"{silence}: waited for another node's write to the key. Send a busy key's writes to one node",
            ConditionalStage.Voting => Last!.Quorum.Explain(silence),
            ConditionalStage.AwaitingPermit => $"{silence}: waited for the transaction's other steps",
            ConditionalStage.Reading => $"{silence}: too few replicas have answered the read of the key",
            _ when Leader is { IsTaken: true } => $"{silence}: too few replicas have confirmed the sum",
            _ => $"{silence}: queued behind other requests for the key",
        };
    }

    /// <summary>The promises bring the peers' time, which a paused node may lack when it takes the version.</summary>
    private bool IsTimely() => !_wasInDoubt && !clock.MustWait(host.Request) && !clock.IsTooLateFor(host.Request);
}

/// <summary>The request's entry, while a replica may hold it.</summary>
/// <param name="Tag"><see cref="Version.None"/> = no replica does.</param>
/// <param name="Ring">The ring in which it was sent; null if it was sent in several.</param>
internal readonly record struct SentEntry(Version Tag, long? ExpiresAt, HashRing? Ring);
