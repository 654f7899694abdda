namespace Akka.Kv.Client.Transport.Http;

/// <summary>How long an attempt may take. All times count from its start.</summary>
/// <param name="Silence">Its time, counted from its start or from its last progress.</param>
/// <param name="Deadline">That of its call.</param>
/// <param name="Reserve">The time for one more attempt, which progress leaves in case only this node is slow.</param>
internal readonly record struct AttemptLimit(TimeSpan Silence, TimeSpan Deadline, TimeSpan Reserve)
{
    /// <summary>Gives the time until the last confirmation of an upload that was sent before this attempt.</summary>
    public Func<TimeSpan>? Waited { get; init; }

    /// <summary>The wait behind uploads does not move the deadline, and so is only progress.</summary>
    public bool IsDeadlineFixed { get; init; }

    public static implicit operator AttemptLimit(TimeSpan time) => new(time, time, TimeSpan.Zero);

    /// <param name="heardAt">When the last part of the answer arrived, or zero.</param>
    public TimeSpan End(TimeSpan heardAt)
    {
        var waited = Waited?.Invoke() ?? TimeSpan.Zero;
        var uncounted = IsDeadlineFixed ? TimeSpan.Zero : waited;
        var withProgress = TimeSpan.Min(TimeSpan.Max(waited, heardAt) + Silence, Deadline + uncounted - Reserve);
        return TimeSpan.Max(uncounted + Silence, withProgress);
    }
}
