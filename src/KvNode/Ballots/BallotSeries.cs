using KvMessages.Client;
using KvNode.Requests;
using KvNode.Ring;

namespace KvNode.Ballots;

/// <summary>
/// The ballots of one request. It carries the attempt from each to the next, so that the write applies at most once,
/// and a failure never denies a write that may still surface.
/// </summary>
internal sealed class BallotSeries(IBallotPlan plan, IWriteClock clock, IBallotHost host)
{
    private SentEntry _attempt = plan.Inherited;
    private int _conflicts;

    /// <summary>Null before the first ballot.</summary>
    public Ballot? Last { get; private set; }

    /// <summary>Whether a replica may hold the request's entry.</summary>
    public bool HasAttempt => _attempt.Tag != Version.None;

    /// <summary>Whether every replica has answered its last request.</summary>
    public bool IsComplete => Last?.Quorum.IsComplete != false;

    /// <summary>Begins the next ballot.</summary>
    /// <returns>The client's answer if no ballot can be held; else null.</returns>
    public ClientReply? Prepare()
    {
        var (ring, key) = (plan.Ring, plan.Request.Key);
        var acceptors = Acceptors.Of(ring, key.Partition, plan.Replication, plan.IsClosing);
        // A ballot without a chance would leave promises that nobody can close.
        if (!acceptors.IsMajority(position => plan.WhyDown(acceptors.Nodes[position]) is null))
            return Failure(string.Join("; ", acceptors.Nodes.Select(plan.WhyDown).OfType<string>()));
        if (!clock.TryNext(out var version))
            return Refusal(clock.Hindrance);

        var isTraceable = _attempt.Ring is { } sentIn && plan.Replication.HasSameReplicas(ring, sentIn);
        var attempt = new Attempt(_attempt.Tag, isTraceable);
        var quorum = new BallotQuorum(key, acceptors, version, plan.Request.Condition, attempt);
        Last = new Ballot((Last?.Number ?? 0) + 1, quorum, ring, host);
        plan.CountBallot();
        Last.Prepare(key);
        return null;
    }

    public BallotStep Next()
    {
        var step = Last!.Quorum.Next(clock.ExpiryTime);
        _attempt = _attempt with { Tag = Last.Quorum.Attempt.Tag };
        return step;
    }

    /// <summary>Sends the request's entry, which becomes the attempt.</summary>
    public void Write()
    {
        var quorum = Last!.Quorum;
        var entry = KeptExpiry.Apply(plan.Request, clock.Stamp(plan.Request, quorum.Ballot), quorum.Live);
        _attempt = new SentEntry(entry.Tag, entry.ExpiresAt, Last.Ring);
        Last.Write(entry);
    }

    /// <returns>The pause before the next ballot.</returns>
    public TimeSpan CountConflict()
    {
        plan.CountConflict();
        return BallotPause.After(Last!.Quorum.Ballot, _conflicts++, plan.Settings.MaxPause);
    }

    public Written Acknowledgement() =>
        new(_attempt.Tag, Last!.Quorum.Acks, Last.Quorum.Acceptors.Owners.From) { ExpiresAt = _attempt.ExpiresAt };

    /// <summary>A 503, which says that nothing was written, unless something may have been.</summary>
    public ClientReply Refusal(string reason) =>
        HasAttempt ? Failure(reason) : new Unavailable(reason, plan.Replication.RetryAfter);

    public NotEnoughReplicas Failure(string reason)
    {
        var (needed, from) = plan.Replication.QuorumOf(plan.Request, plan.Ring);
        var acks = Math.Min(Last?.Quorum.Acks ?? 0, needed - 1);
        return new NotEnoughReplicas(needed, acks, from, OutcomeUnknown: HasAttempt, reason);
    }

    /// <summary>Why the request has missed its deadline, for a person.</summary>
    public string WhyLate(bool isVoting)
    {
        var silence = Deadline.Explain(plan.Request.Timeout);
        if (_conflicts > 0)
            return $"{silence}: conflicted with other writes to the key {_conflicts} times";
        return isVoting ? Last!.Quorum.Explain(silence) : $"{silence}: queued behind other requests for the key";
    }
}

/// <summary>The request's entry, while a replica may hold it.</summary>
/// <param name="Tag"><see cref="Version.None"/> = no replica does.</param>
/// <param name="Ring">The ring in which it was sent; null if it was sent in several.</param>
internal readonly record struct SentEntry(Version Tag, long? ExpiresAt, HashRing? Ring);
