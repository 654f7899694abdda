using KvMessages.Sampling;

namespace KvMessages.Admin;

/// <summary>
/// What a node tells of itself. Counters are totals since its start; times are milliseconds since the Unix epoch.
/// </summary>
/// <remarks>Nodes of neighbouring releases exchange this report, so new members must be optional.</remarks>
public sealed record NodeReport
{
    /// <summary>Its name in the ring: <c>host:port</c> of its remoting.</summary>
    public required string Address { get; init; }

    /// <summary>Where clients find it, as <c>http://host:port</c>; null without a listener.</summary>
    public string? Url { get; init; }

    /// <summary><c>starting</c>, <c>ready</c>, <c>not-ready</c> or <c>stopping</c>.</summary>
    public required string State { get; init; }

    /// <summary>Why the running node does not serve; null if it serves.</summary>
    public string? Reason { get; init; }

    /// <summary>The program's version.</summary>
    public required string Version { get; init; }

    public required long StartedAt { get; init; }

    /// <summary>The node's wall clock when it wrote this.</summary>
    public required long Time { get; init; }

    /// <summary>The version of the node's ring, in 16 hex digits.</summary>
    public required string RingVersion { get; init; }

    /// <summary>Which ring that is, as <see cref="RingReport.Id"/>.</summary>
    public string? RingId { get; init; }

    /// <summary>The node's <c>kv.replication.default-from</c>; null = all.</summary>
    public int? DefaultFrom { get; init; }

    /// <summary>The node's <c>kv.node.zone</c>; the ring may have applied another, or none.</summary>
    public string? Zone { get; init; }

    public required StorageReport Storage { get; init; }

    public required TrafficReport Traffic { get; init; }

    public required HintReport Hints { get; init; }

    public required RepairReport Repairs { get; init; }

    public AntiEntropyReport? AntiEntropy { get; init; }

    /// <summary>The node's part in a move or a refill, begun or not; null = it has none.</summary>
    public TransferReport? Transfer { get; init; }

    /// <summary>Null unless a restore of the ring has left something to report.</summary>
    public RestoreReport? Restore { get; init; }

    /// <summary>Null without <c>--secure</c>.</summary>
    public AccessReport? Access { get; init; }

    /// <summary>The other nodes of the ring, as this one sees them. A brief report omits those that are up.</summary>
    public required IReadOnlyList<PeerReport> Peers { get; init; }

    /// <summary>The faults that this node sees in the ring.</summary>
    public IReadOnlyList<ObservedFault>? Observed { get; init; }

    /// <summary>Null unless asked for. Never in the report's JSON, which the role monitor may read.</summary>
    internal LoadSample? Load { get; init; }

    /// <summary>Null unless the node is overloaded. It names clients, and so is not in the JSON either.</summary>
    internal RefusedWork? Overload { get; init; }

    /// <summary>Null while the node has room for another watch. It names a client too.</summary>
    internal FullLimit? FullWatches { get; init; }

    /// <summary>Null unless asked for, and from a release that keeps no slow requests. Not in the JSON.</summary>
    internal SlowReport? Slow { get; init; }

    /// <summary>Moves the texts of failures into the details of the observed faults.</summary>
    internal NodeReport ForAdmins() => this with
    {
        Observed = Observed?.Select(fault => fault with { Detail = fault.FullDetail, Failure = null }).ToList(),
    };
}
