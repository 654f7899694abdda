namespace KvNode.Peers;

/// <summary>
/// Estimates how slow this node's links and disk are: a round trip to a majority, plus a commit. All nodes choose the
/// target of their forwards by the announced figures, and disagree while a new one spreads, so it must be steady.
/// </summary>
internal sealed class OwnLatency
{
    /// <summary>A busy node polls so often in a second and a half.</summary>
    public const int Window = 16;

    /// <summary>Smaller changes are ignored, or a node on the edge of being slow would cross it all the time.</summary>
    private const double LeastChange = 0.25;

    private readonly Queue<TimeSpan> _samples = new();

    /// <summary>In whole milliseconds, as the peers hear it; null before the first sample.</summary>
    public TimeSpan? Announced { get; private set; }

    /// <param name="roundTrips">The latest one to each peer that is up.</param>
    public void Sample(IEnumerable<TimeSpan> roundTrips, TimeSpan commit)
    {
        if (_samples.Count == Window)
            _samples.Dequeue();
        _samples.Enqueue(Quantile(roundTrips, 0.5) + commit);
        // Slow hardware delays every sample. Load delays only some, and would follow the forwards to any other node.
        var usual = TimeSpan.FromMilliseconds((long)Quantile(_samples, 0.25).TotalMilliseconds);
        if (Announced is not { } announced || (usual - announced).Duration() > announced * LeastChange)
            Announced = usual;
    }

    private static TimeSpan Quantile(IEnumerable<TimeSpan> times, double share)
    {
        var sorted = times.Order().ToList();
        return sorted.Count == 0 ? TimeSpan.Zero : sorted[(int)((sorted.Count - 1) * share)];
    }
}
