namespace KvBench.Grid;

/// <summary>This checkout's client beside its releases, in one cell.</summary>
internal sealed record Verdict(Cell Cell, Outcome Own, IReadOnlyList<Outcome> Releases)
{
    public const int TolerableRatio = 3;

    public bool LosesMore => Releases.Any(release => release.Lost < Own.Lost);

    /// <summary>Of its time to that of the fastest release that loses no call; null if all of them lose some.</summary>
    public double? Ratio => Own.Time / Releases.Where(release => release.Lost == 0).Min(TimeSpan? (one) => one.Time);

    public bool IsSlow => Ratio > TolerableRatio;
}
