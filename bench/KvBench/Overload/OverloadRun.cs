namespace KvBench.Overload;

/// <summary>One ring's turn under a flood. Rates are requests a second, and shares are from 0 to 1.</summary>
/// <param name="Capacity">The ring's rate with callers that wait for their answers.</param>
/// <param name="Factor">The multiple of that rate which was offered.</param>
internal sealed record OverloadRun(
    string Ring, string Load, double Capacity, double Factor, Timeline Flood, Timeline Neighbour)
{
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
