using KvTesting.Secure;

namespace KvTesting.Processes;

/// <summary>
/// What a <see cref="Cluster"/> is made of. The usual ring has five nodes and three copies: with fewer nodes than that,
/// a coordinator is nearly always a replica too, which hides faults.
/// </summary>
public sealed record RingOptions
{
    public int Nodes { get; init; } = 5;

    /// <summary>How many of the last nodes are not founders: they join the ring when they are launched.</summary>
    public int Joiners { get; init; }

    /// <summary>Null leaves the node's default, a copy on every node.</summary>
    public int? Copies { get; init; } = 3;

    /// <summary>The nodes take these zones in turn, as <see cref="Node.Zone"/>; empty = they name none.</summary>
    public IReadOnlyList<string> Zones { get; init; } = [];

    /// <summary>Each as <c>key=value</c>, for every launch of every node.</summary>
    public IReadOnlyList<string> Settings { get; init; } = [];

    /// <summary>Akka.Cluster takes a third of a node's start, and no request depends on it.</summary>
    public bool JoinsCluster { get; init; } = true;

    /// <inheritdoc cref="Node.UsesDefaults"/>
    public bool UsesDefaults { get; init; }

    /// <summary>Whether the nodes share a <see cref="TestSecureFolder"/>, and serve data only over HTTPS.</summary>
    public bool IsSecure { get; init; }

    /// <summary>Whether the nodes talk through relays, as <see cref="Cluster.SlowLinks"/> and cuts need.</summary>
    public bool CanSlowLinks { get; init; }

    /// <summary>Whether the nodes load a library for <see cref="Cluster.SlowDisks"/>. It needs a C compiler.</summary>
    public bool CanSlowDisks { get; init; }
}
