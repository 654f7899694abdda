namespace KvBench.Comparison;

/// <summary>Every list in it has one item a side: ours, and then the other if there is one.</summary>
/// <param name="Sides">Their names.</param>
/// <param name="Idle">The share of one core that all servers use without a load; null = not measured.</param>
internal sealed record ComparisonResult(
    IReadOnlyList<string> Sides, int Nodes, IReadOnlyList<LoadRow> Loads, IReadOnlyList<double>? Idle)
{
    public string IdleTitle => $"idle, all {Nodes} nodes";
}

internal sealed record LoadRow(Workload Load, IReadOnlyList<Tally> Tallies);
