using KvNode.Requests;

namespace KvNode.Ballots;

/// <summary>Chooses how each try of a <see cref="ConditionalWrite"/> begins.</summary>
internal sealed class Opening(IBallotHost host, IWriteClock clock, BallotSeries ballots)
{
    public const string Released = "the early prepare was released";

    private const string Apart =
        "no peer has answered this node since it started, or it is still restamping provisional writes";

    /// <summary>Until then the request lets another node's ballot go first; null = it has met none yet.</summary>
    private TimeSpan? _yieldsUntil;

    /// <param name="seen">What this request, or one before it, has last found out about the key.</param>
    /// <param name="turn">Null only for a request that closes a promise.</param>
    /// <param name="copy">What the wait for this node's copy has brought; null if there was no such wait.</param>
    public FirstStep Choose(Observation? seen, Turn? turn, LocalCopy? copy)
    {
        // A read may refuse only a request that has sent no entry and held no ballot. The request's own entry may have
        // made the condition false, and it takes another ballot to end the claims of its last one.
        var isFirstTry = !host.IsClosing && !ballots.HasAttempt && ballots.Last is null;
        if (isFirstTry && seen?.RefusalOf(turn!.Number, host.Request) is { } refusal)
            return new FirstStep.Answer(refusal);
        // A released ballot goes on only while it has promises to close.
        if (host.Permit == Permit.Withdrawn && ballots.Last is not { Quorum.Lifted: null })
            return Refuse(Released);
        if (clock.IsApart)
            return Refuse(Apart);
        if (host.IsClosing && ballots.Last is { } last && host.IsPromiseHandled(last.Quorum.Ballot))
            return new FirstStep.Answer(ballots.Failure("a later write closes the promise"));
        // The doubt usually ends during the first prepare, and without a majority that fails at once.
        if (clock.MustWait(host.Request) && ballots.Last is not null)
            return new FirstStep.Pause(IWriteClock.Recheck);
        if (!isFirstTry || host.Request is AmendEntity || host.Request.Key.IsHidden)
            return new FirstStep.Vote();
        return Yields(host.Now) ? new FirstStep.Pause(BallotPause.Shortest) : ChooseBy(copy ?? host.FindCopy());
    }

    /// <summary>
    /// Whether to wait for another node's ballot. That ballot will probably make the condition false, and a read can
    /// then refuse this request.
    /// </summary>
    private bool Yields(TimeSpan now) => host.Request.Condition is not null && host.IsContended
        && now < (_yieldsUntil ??= now + host.Settings.Patience);

    /// <summary>This node's copy decides whether a quorum read precedes the first ballot.</summary>
    private FirstStep ChooseBy(LocalCopy copy)
    {
        if (copy.IsOnDisk && host.Request.Condition is not null)
            return new FirstStep.LoadCopy();
        if (!host.TryCharge(copy.Entry))
            return Refuse(MemoryLease.Refusal);
        return Precheck.IsNeeded(host.Request, copy, clock.ExpiryTime) ? new FirstStep.Read() : new FirstStep.Vote();
    }

    private FirstStep.Answer Refuse(string reason) => new(ballots.Refusal(reason));
}

internal abstract record FirstStep
{
    public sealed record Answer(ClientReply Reply) : FirstStep;

    public sealed record Pause(TimeSpan Duration) : FirstStep;

    /// <summary>Fetch this node's copy from its disk.</summary>
    public sealed record LoadCopy : FirstStep;

    /// <summary>The <see cref="Precheck"/>.</summary>
    public sealed record Read : FirstStep;

    /// <summary>Hold a ballot.</summary>
    public sealed record Vote : FirstStep;
}
