namespace KvBench.Comparison;

/// <summary>What to compare, and for how long.</summary>
/// <param name="Rounds">The turns of each ring for each row.</param>
/// <param name="WarmUpLimit">How long a ring is warmed up if its rate does not become level.</param>
/// <param name="Only">The names of the rows; empty = all.</param>
/// <param name="TriesWays">Whether each store gets its fastest way to connect, rather than its usual one.</param>
internal sealed record ComparisonOptions(
    TimeSpan Turn, int Rounds, TimeSpan WarmUpLimit, IReadOnlyList<string> Only, bool TriesWays)
{
    public const string Idle = "idle";
    public const string Faults = "faults";
    public const string Start = "start";

    public static IEnumerable<string> Rows => [.. Workloads.ByName(Workloads.BatchSize).Keys, Idle, Faults, Start];

    /// <summary>The turns of each way in its trial; null = as many as for a row.</summary>
    public int? TrialRounds { get; init; }

    /// <summary>
    /// The rings that also run each <see cref="Workload.Alternative"/>. In its row, the others have their usual runs.
    /// </summary>
    public IReadOnlyList<Ring> WithAlternatives { get; init; } = [];

    public bool Includes(string row) => Only.Count == 0 || Only.Contains(row);
}
