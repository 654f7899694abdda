namespace KvNode.Requests;

/// <summary>
/// Takes the versions of a <see cref="PlainWrite"/>, within its write window and before its deadline. Each check
/// follows <see cref="IWriteClock.TryNext"/>, since the machine may be paused at any moment.
/// </summary>
internal readonly struct WriteVersions(IWritePlan plan, IWriteClock clock)
{
    /// <param name="above">The newest version that a quorum has reported, if one was asked.</param>
    /// <param name="refusal">The client's answer if there is no version; null = the write is to try again.</param>
    public bool TryTakeFirst(Version? above, out Version version, out ClientReply? refusal)
    {
        refusal = null;
        if (above is { } newest)
            clock.Observe(newest);
        if (plan.Request.Window is { } window)
            clock.Observe(window.Lowest);
        if (!clock.TryNext(out version))
            refusal = new Unavailable(clock.Hindrance, plan.RetryAfter);
        else if (!plan.Request.MayHave(version))
            refusal = new ConditionFailed(version, 0, plan.Quorum.From);
        // A write that this node alone may acknowledge must work without any peer, and so never waits.
        else if (plan.Quorum.Ack > 1 && clock.MustWait(plan.Request))
            return false;
        else if (clock.IsTooLateFor(plan.Request))
            refusal = new Unavailable(IWriteClock.TooLate, plan.RetryAfter);
        return refusal is null;
    }

    /// <summary>The clock is past a replica's newer version, unless that is too far ahead to follow.</summary>
    public bool TryTakeAbove(Version newest, out Version version) =>
        clock.TryNext(out version) && version > newest && plan.Request.MayHave(version) && !MayBeTooLate();

    private bool MayBeTooLate() =>
        plan.Request.NotAfter is not null && (clock.IsInDoubt || clock.IsTooLateFor(plan.Request));
}
