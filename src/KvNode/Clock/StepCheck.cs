namespace KvNode.Clock;

/// <summary>
/// Notices that the wall clock has stepped against the monotonic clock, and waits for new readings of the peers'
/// clocks. Either the wall clock was set, or the monotonic clock is at fault: it stands still in a paused VM. In that
/// case all earlier readings are wrong by the step, and so is ring time.
/// </summary>
internal sealed class StepCheck
{
    /// <summary>In milliseconds. A smaller step is within the error between clocks.</summary>
    public const long LeastStep = 100;

    private long? _own;

    /// <summary>When the unchecked step was noticed, by the monotonic clock; null = there is none.</summary>
    public long? NoticedAt { get; private set; }

    /// <param name="before">The wall clock minus the monotonic clock, as is <paramref name="now"/>.</param>
    public static bool IsStep(long? before, long now) => Math.Abs(now - (before ?? now)) > LeastStep;

    public void Apply(ClockPoll poll)
    {
        if (IsStep(_own, poll.Own))
            NoticedAt = poll.Steady;
        _own = poll.Own;
        if (NoticedAt is { } at && poll.WasReadAfter(at))
            NoticedAt = null;
    }
}
