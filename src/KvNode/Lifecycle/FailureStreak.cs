namespace KvNode.Lifecycle;

/// <summary>The failures of one <see cref="Part"/>: how long it pauses, and whether it keeps failing.</summary>
/// <param name="Total">Since the node's start.</param>
/// <param name="Length">The failures in a row, with no quiet time between them.</param>
/// <param name="LastAt">On a monotonic clock.</param>
internal readonly record struct FailureStreak(OnFailure Response, long Total, int Length, TimeSpan LastAt)
{
    private const int FailingAt = 5;

    /// <summary>Before the restart that follows the last failure.</summary>
    public TimeSpan Pause => TimeSpan.FromMilliseconds(IsWaitedFor
        ? Math.Min(10 * Math.Pow(2, Length - 1), 100)
        : Math.Min(100 * Math.Pow(2, Length - 1), 30_000));

    private bool IsWaitedFor => Response == OnFailure.RestartsSoon;

    /// <summary>Ends a streak. A background part may need minutes to get back to the step that fails.</summary>
    private TimeSpan Quiet => TimeSpan.FromSeconds(IsWaitedFor ? 30 : 300);

    public FailureStreak After(TimeSpan now) =>
        this with { Total = Total + 1, Length = now - LastAt < Quiet ? Length + 1 : 1, LastAt = now };

    public bool KeepsFailing(TimeSpan now) => Length >= FailingAt && now - LastAt < Quiet;
}
