using KvNode.Requests;

namespace KvNode.Ballots;

/// <summary>Chooses how a <see cref="ConditionalWrite"/> begins, before its first ballot.</summary>
internal sealed class Opening(IBallotPlan plan, IWriteClock clock)
{
    /// <summary>Until then the request lets another node's ballot go first; null = it has met none yet.</summary>
    private TimeSpan? _yieldsUntil;

    /// <param name="loaded">What a wait for this node's copy has brought; null if there was no such wait.</param>
    public OpeningStep Next(TimeSpan now, LocalCopy? loaded)
    {
        if (Yields(now))
            return OpeningStep.Yield;
        var copy = loaded ?? plan.FindCopy();
        if (copy.IsOnDisk && plan.Request.Condition is not null)
            return OpeningStep.LoadCopy;
        if (!plan.TryCharge(copy.Entry))
            return OpeningStep.OutOfMemory;
        return Precheck.IsNeeded(plan.Request, copy, clock.ExpiryTime) ? OpeningStep.Read : OpeningStep.Vote;
    }

    /// <summary>
    /// Whether to wait for another node's ballot. That ballot will probably make the condition false, and a read can
    /// then refuse this request.
    /// </summary>
    private bool Yields(TimeSpan now) => plan.Request.Condition is not null && plan.IsContended
        && now < (_yieldsUntil ??= now + plan.Settings.Patience);
}

internal enum OpeningStep
{
    Yield,

    /// <summary>The copy usually spares the quorum read. If it is slow to come, that read is made after all.</summary>
    LoadCopy,

    OutOfMemory,

    Read,

    Vote,
}
