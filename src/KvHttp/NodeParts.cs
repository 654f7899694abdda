using System.Diagnostics.Metrics;
using KvHttp.Reports;
using KvPlatform.Loops;

namespace KvHttp;

/// <summary>The parts of the node that the listener uses.</summary>
internal sealed record NodeParts
{
    /// <summary>Answers a <see cref="ClientRequest"/> with a <see cref="ClientReply"/>.</summary>
    public required IActorRef Front { get; init; }

    /// <summary>Answers a <see cref="KvMessages.Admin.AdminRequest"/> with its report.</summary>
    public required IActorRef Reporter { get; init; }

    public required INodeHealth Health { get; init; }

    public required LiveRing Ring { get; init; }

    /// <summary>Counts the requests. Must use the same time provider as the listener.</summary>
    public required TrafficRecorder Traffic { get; init; }

    /// <summary>The node's meter; the listener adds its request metrics.</summary>
    public required Meter Meter { get; init; }

    /// <summary>Bounds the bodies and responses in flight; beyond it, requests wait and then get 503.</summary>
    public required MemoryBudget Memory { get; init; }

    /// <summary>Gets the client and the cost of each request that overload has refused. Called under a lock.</summary>
    public required Action<string, long> OnRefused { get; init; }

    /// <summary>The node's zone and partitions now. Called from any thread.</summary>
    public required Func<RingShare> Share { get; init; }

    /// <summary>
    /// Gives the loop that reads a new connection, or null for the pool. Without it, Kestrel uses its own sockets.
    /// </summary>
    public Func<Loop?>? NextLoop { get; init; }

    /// <summary>Times the wait for a coordinator's reply; null = the listener's time provider does.</summary>
    public TimeProvider? Deadlines { get; init; }
}
