namespace KvBench.Rates;

/// <summary>The turns of one ring under one load, at one rate.</summary>
/// <param name="Rate">Requests a second that were planned.</param>
internal sealed record RateRun(string Ring, string Load, int Rate, IReadOnlyList<Timeline> Turns)
{
    /// <summary>Less than all, since even a quick store has requests under way when a turn ends.</summary>
    public const double HeldShare = 0.95;

    public Timeline Total { get; } = Timeline.Pool(Turns);

    /// <summary>Successes a second, without the backlog that the ring worked off after each turn.</summary>
    public double Achieved => Turns.Sum(turn => turn.SuccessesBeforeEnd) / Total.Length.TotalSeconds;

    /// <summary>Otherwise latencies mislead: they omit the failures, or grow with the length of a turn.</summary>
    public bool IsHeld => Total.Failed == 0 && Achieved >= HeldShare * Rate;
}
