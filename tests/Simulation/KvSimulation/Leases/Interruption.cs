namespace KvSimulation.Leases;

/// <summary>A fault of a <see cref="LeasePlan"/>. Times count from the start of the load.</summary>
internal sealed record Interruption(InterruptionKind Kind, IReadOnlyList<int> Nodes, TimeSpan At, TimeSpan Length)
{
    /// <summary>Within this time each node has probed its peers.</summary>
    public static readonly TimeSpan Probes = TimeSpan.FromSeconds(2);

    /// <summary>
    /// The other nodes and the clients are active for so long at each end. In between those nodes are paused, so that
    /// hours cost no CPU time.
    /// </summary>
    public static readonly TimeSpan Edge = TimeSpan.FromSeconds(3);

    /// <summary>Of a standstill: how long the wall clocks stay behind.</summary>
    public TimeSpan Correction { get; init; }

    public TimeSpan End => At + Length;

    public bool StopsClocks => Kind is InterruptionKind.Suspension or InterruptionKind.Standstill;

    public bool IsLong => Length > 2 * Edge;

    public override string ToString() => FormattableString.Invariant(
        $"{Kind} of {string.Join(" ", Nodes.Select(node => $"n{node}"))} for {Length.TotalSeconds:F3} s");
}
