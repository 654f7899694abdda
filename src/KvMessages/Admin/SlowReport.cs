namespace KvMessages.Admin;

/// <summary>The slow requests that one node keeps, or all of them.</summary>
/// <param name="Requests">The one that ended last comes first.</param>
public sealed record SlowReport(IReadOnlyList<SlowNode> Nodes, IReadOnlyList<SlowRequest> Requests)
{
    /// <param name="limit">The most requests to keep.</param>
    internal static SlowReport Merge(IReadOnlyList<SlowReport> parts, int limit) => new(
        [.. parts.SelectMany(part => part.Nodes)],
        [.. parts.SelectMany(part => part.Requests).OrderByDescending(request => request.At).Take(limit)]);

    internal static SlowReport Without(string node, string reason) => new([new(node) { Reason = reason }], []);
}

/// <summary>A node that was asked for its slow requests.</summary>
public sealed record SlowNode(string Node)
{
    /// <summary>Why its requests are missing; null if it has told them.</summary>
    public string? Reason { get; init; }

    /// <summary>The duration of its last commit, or of the running one if that is longer.</summary>
    public long? CommitMs { get; init; }
}

/// <summary>A request that took long. It never holds a value.</summary>
/// <param name="At">When it ended, in milliseconds since the Unix epoch.</param>
/// <param name="TookMs">Without the time that its client took to read the response.</param>
/// <param name="Address">The client's.</param>
/// <param name="Bytes">The size of its body, and of the values or the listing in its response.</param>
/// <param name="Awaited">The replicas that had yet to answer in its longest wait for any.</param>
public sealed record SlowRequest(
    long At, long TookMs, string Address, string Operation, long Bytes, SlowSteps Steps, IReadOnlyList<string> Awaited)
{
    /// <summary>The node that the client has sent it to.</summary>
    public string Node { get; init; } = "";

    /// <summary>The name of the client's API key.</summary>
    public string? ApiKey { get; init; }

    /// <summary>Its key, prefix or start. A batch names the key that waited longest, a transaction its first.</summary>
    public string? Key { get; init; }

    /// <summary>Null if the connection was closed instead of a complete response.</summary>
    public int? Status { get; init; }

    public string? Traceparent { get; init; }
}

/// <summary>Where the time of slow requests went.</summary>
/// <param name="AdmissionMs">Waiting for memory, or for the client's turn.</param>
/// <param name="BodyMs">Waiting for the client to send the body.</param>
/// <param name="BusyKeyMs">Waiting for other conditional writes or transactions of the same key.</param>
/// <param name="OtherMs">Spent in the node that took the request.</param>
public sealed record SlowSteps(long AdmissionMs, long BodyMs, long BusyKeyMs, long ReplicasMs, long OtherMs)
{
    internal const string Replicas = "replicas";

    internal static SlowSteps None { get; } = new(0, 0, 0, 0, 0);

    /// <returns>All steps by their names, the longest first.</returns>
    internal (string Name, long Ms)[] Ranked() =>
    [
        .. new (string Name, long Ms)[]
        {
            ("admission", AdmissionMs), ("body", BodyMs), ("busy key", BusyKeyMs), (Replicas, ReplicasMs),
            ("other", OtherMs),
        }.OrderByDescending(step => step.Ms),
    ];

    internal SlowSteps Plus(SlowSteps other) => new(
        AdmissionMs + other.AdmissionMs, BodyMs + other.BodyMs, BusyKeyMs + other.BusyKeyMs,
        ReplicasMs + other.ReplicasMs, OtherMs + other.OtherMs);
}
