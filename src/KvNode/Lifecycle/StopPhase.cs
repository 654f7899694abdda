namespace KvNode.Lifecycle;

/// <summary>What a node does when it stops, in this order.</summary>
internal enum StopPhase
{
    /// <summary>The node reports "not ready", so that load balancers route elsewhere.</summary>
    Announce,

    /// <summary>Refuses new connections, closes open ones after their next response, and leaves the cluster.</summary>
    Drain,

    /// <summary>The coordinators stop; their undelivered writes become hints.</summary>
    EndRequests,

    /// <summary>Hints go to the peers that can be reached.</summary>
    HandOver,

    /// <summary>The memtables are flushed to disk.</summary>
    Flush,
}
