namespace KvNode.Hints;

/// <summary>
/// How fast hints go to one peer: additive increase, multiplicative decrease (Chiu and Jain, 1989), so that several
/// nodes that deliver to the same one share what it can take. A value.
/// </summary>
/// <param name="Rate">Hints a second.</param>
internal readonly record struct HintPace(double Rate, HintPaceLimits Limits)
{
    /// <summary>Share of the highest rate that is gained in a second without trouble.</summary>
    private const double GainPerSecond = 0.05;

    /// <summary>The initial pace of a delivery.</summary>
    public static HintPace Start(HintPaceLimits limits) => new(Math.Max(limits.MinRate, limits.MaxRate / 4), limits);

    /// <summary>The pace of an urgent delivery.</summary>
    public static HintPace Fastest(HintPaceLimits limits) => new(limits.MaxRate, limits);

    /// <summary>The pace after a batch was answered or given up.</summary>
    /// <param name="count">The number of hints in the batch, 1 or more.</param>
    /// <param name="took">The time until the last answer.</param>
    /// <param name="hasFailed">Whether any hint was refused or not answered.</param>
    public HintPace After(int count, TimeSpan took, bool hasFailed) => hasFailed || took > Limits.Latency
        ? this with { Rate = Math.Max(Limits.MinRate, Rate / 2) }
        : this with { Rate = Math.Min(Limits.MaxRate, Rate + Limits.MaxRate * GainPerSecond * count / Rate) };

    /// <summary>How long after the beginning of a batch the next one may begin.</summary>
    public TimeSpan Until(int count) => TimeSpan.FromSeconds(count / Rate);
}

/// <param name="MinRate">The lowest rate, in hints a second, so that a backlog always shrinks.</param>
/// <param name="MaxRate">The highest rate.</param>
/// <param name="Latency">A batch that takes longer is a sign that the peer has too much to do.</param>
internal sealed record HintPaceLimits(double MinRate, double MaxRate, TimeSpan Latency);
