namespace KvSimulation.Plans;

/// <summary>What a <see cref="Swarm"/> turns on or off, besides the kinds of fault.</summary>
internal enum Feature
{
    // Runs of their own, which take the place of a seed.
    Leases,
    Laggards,
    Vetoes,

    // Kinds of request, besides plain gets, puts and deletes.
    Expiry,
    Ranges,
    Conditions,
    Increments,
    Transactions,
    Watches,
    Batches,
    Windows,

    // Circumstances. Each counts only where RunOptions allows it.
    Members,
    Calm,
    Crowds,
    Followers,
    Zones,
    Async,
    Snapshot,
    OldBackups,
    Lasting,
    Refusals,
    SmallLimits,
    Ambushes,
    Duels,
    Storms,
}
