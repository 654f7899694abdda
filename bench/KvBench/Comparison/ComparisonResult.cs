namespace KvBench.Comparison;

/// <param name="Rings">Their names, ours first. The lists in a row have the same order.</param>
internal sealed record ComparisonResult(IReadOnlyList<string> Rings)
{
    public List<Row> Rows { get; } = [];

    /// <summary>By index: the first ring beside each other one, and each variant beside etcd.</summary>
    public IEnumerable<(int Ours, int Other)> Pairs => Enumerable.Range(1, Rings.Count - 1).Select(other => (0, other))
        .Concat(
            from variant in Enumerable.Range(2, Math.Max(0, Rings.Count - 2))
            where Rings[1].StartsWith("etcd", StringComparison.Ordinal) && Rings[variant] != NodeRing.Control
            select (variant, 1));

    /// <summary>Why rows are missing.</summary>
    public List<string> Interruptions { get; } = [];

    /// <summary>Each once, although it may appear in two rows.</summary>
    public List<LoadRun> Runs => [.. Rows.SelectMany(row => row.Runs ?? []).Distinct()];

    /// <summary>The short runs that chose each store's way.</summary>
    public List<LoadRun> Trials { get; } = [];
}

/// <param name="Show">Writes a figure with its unit.</param>
/// <param name="Samples">For each ring, the figure of each round.</param>
/// <param name="Runs">Null unless the figure is the rate of a load.</param>
internal sealed record Row(string Title, Func<double, string> Show, double[][] Samples, LoadRun[]? Runs = null)
{
    /// <summary>Whether our ring had started first for the first half of the samples, and last for the rest.</summary>
    public bool HasBothOrders { get; init; }

    public static Row Of(LoadRun[] runs) => new(
        runs[0].Load.Title, rate => $"{rate:N0}/s", [.. runs.Select(run => run.Each(turn => turn.Rate))], runs);
}

/// <summary>The turns of one ring under one load.</summary>
internal sealed record LoadRun(Ring Ring, Workload Load, Way Way)
{
    public Tally Tally { get; } = new(Load.Entries);

    /// <summary>The resident memory of a node after each turn.</summary>
    public List<double> Mebibytes { get; } = [];

    public double[] Each(Func<Turn, double> figure) => [.. Tally.Turns.Select(figure)];
}
