namespace KvNode.Peers.Breaker;

/// <summary>How a peer answers this node's requests, and how often it starts.</summary>
internal sealed class PeerCounters
{
    private int _runs;

    public OutcomeCounter Reads { get; } = new();

    public OutcomeCounter Writes { get; } = new();

    public IReadOnlyList<BackgroundCounter> Background { get; } =
        [.. Enum.GetValues<BackgroundWork>().Select(work => new BackgroundCounter(work))];

    public BackgroundCounter this[BackgroundWork work] => Background[(int)work];

    /// <summary>How many runs of the peer this node has heard.</summary>
    public int Runs => Volatile.Read(ref _runs);

    public void AddRun() => Interlocked.Increment(ref _runs);
}
