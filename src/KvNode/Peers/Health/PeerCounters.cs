namespace KvNode.Peers.Health;

/// <summary>How a peer answers the requests that it gets for this node's clients, and how often it starts.</summary>
internal sealed class PeerCounters
{
    private int _runs;

    public OutcomeCounter Reads { get; } = new();

    public OutcomeCounter Writes { get; } = new();

    /// <summary>How many runs of the peer this node has heard.</summary>
    public int Runs => Volatile.Read(ref _runs);

    public void AddRun() => Interlocked.Increment(ref _runs);
}
