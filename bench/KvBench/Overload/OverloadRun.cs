namespace KvBench.Overload;

/// <summary>One ring's turn under a flood. Rates are requests a second, and shares are from 0 to 1.</summary>
/// <param name="Capacity">The ring's rate with callers that wait for their answers.</param>
/// <param name="Factor">The multiple of that rate which was offered.</param>
/// <param name="Lag">The load generator's longest <see cref="ReadLag"/>.</param>
internal sealed record OverloadRun(
    string Ring, string Load, double Capacity, double Factor, Timeline Flood, Timeline Neighbour, TimeSpan Lag)
{
    /// <summary>Leaves room for a brief pause of the generator, as for a garbage collection.</summary>
    private const double MinSentShare = 0.95;

    /// <summary>With more lag, an answer that came well before the deadline may count as unknown.</summary>
    private static readonly TimeSpan MaxLag = PacedLoad.Timeout / 4;

    /// <summary>False: the figures describe the load generator rather than the store, and must not be shown.</summary>
    public bool GeneratorKeptUp => Sent >= MinSentShare * Offered && Lag <= MaxLag;

    public double Offered => Factor * Capacity;

    public double Sent => SentCount / Flood.Length.TotalSeconds;

    public double Successes => (Flood.Count - Flood.Failed) / Flood.Length.TotalSeconds;

    /// <summary>The sent requests that neither succeeded nor were refused in time; NaN if none was sent.</summary>
    public double UnknownShare => (double)(Flood.Failed - Flood.NotSent - Flood.Refused) / SentCount;

    public double NeighbourShare => 1 - (double)Neighbour.Failed / Neighbour.Count;

    /// <summary>
    /// The 99th percentile of the latencies of the neighbour's successes, in milliseconds; NaN if it had none.
    /// </summary>
    public double NeighbourP99 => Neighbour.Latency(99);

    private int SentCount => Flood.Count - Flood.NotSent;
}
