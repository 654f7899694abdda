namespace KvNode.Lifecycle;

/// <summary>What a node does when it stops, in this order.</summary>
internal enum StopPhase
{
    /// <summary>It says that it is not ready any more: who balances load goes elsewhere.</summary>
    Announce,

    /// <summary>New connections are refused, and what comes on open ones ends them. Meanwhile it leaves its cluster.
    /// </summary>
    Drain,

    /// <summary>The coordinators end: what they have not brought to a replica becomes hints.</summary>
    EndRequests,

    /// <summary>Hints go to the peers that can be reached.</summary>
    HandOver,

    /// <summary>What is in memory is brought to the disk.</summary>
    Flush,
}
