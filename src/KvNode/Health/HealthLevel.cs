namespace KvNode.Health;

/// <summary>How well the ring does its job, as the <see cref="RingVerdict"/> decides.</summary>
internal enum HealthLevel
{
    Healthy,

    /// <summary>A node has a fault, but every partition has a majority.</summary>
    Degraded,

    /// <summary>A partition has no majority, or has lost data.</summary>
    Unavailable,
}
