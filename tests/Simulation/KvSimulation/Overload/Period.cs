namespace KvSimulation.Overload;

/// <summary>A stretch of the world's time.</summary>
internal readonly record struct Period(TimeSpan From, TimeSpan Until)
{
    public bool Contains(TimeSpan time) => time >= From && time < Until;

    public bool Overlaps(Attempt attempt) => attempt.End > From && attempt.Start < Until;

    /// <summary>The successes a second.</summary>
    public double RateOf(IEnumerable<Attempt> attempts) =>
        attempts.Where(attempt => attempt.IsSuccess).Select(attempt => attempt.End).Count(Contains)
        / (Until - From).TotalSeconds;
}
