namespace KvHttp.Settings;

/// <summary>What the listener asks of the running node and its ring, for each request and from any thread.</summary>
internal sealed record LiveRing
{
    /// <summary>The number of nodes in the ring; 0 = not known yet.</summary>
    public required Func<int> Nodes { get; init; }

    /// <summary>The <c>from</c> of a request that names none; at most <see cref="Nodes"/> count.</summary>
    public required Func<int> Copies { get; init; }

    /// <summary>0 = the ring has none yet.</summary>
    public required Func<ulong> Identity { get; init; }

    /// <summary>Whether this node knows that the ring has written a transaction.</summary>
    public required Func<bool> UsesTransactions { get; init; }

    /// <summary>Why some keys, or all, have no majority; null = all have one.</summary>
    public required Func<(string Explanation, bool IsTotal)?> Outage { get; init; }

    /// <summary>Whether clients are better served by the other nodes.</summary>
    public required Func<bool> IsWithdrawn { get; init; }

    /// <summary>Whether the writers have left a backup's follower of such a key behind, on any node.</summary>
    public Func<IEnumerable<Key>, bool> IsFollowerBehind { get; init; } = static _ => false;

    public required Func<Hardware> Hardware { get; init; }

    public required QuorumWait QuorumWait { get; init; }
}
