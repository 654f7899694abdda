namespace KvBench.Comparison;

/// <summary>What to compare, and for how long.</summary>
internal sealed record ComparisonOptions
{
    /// <summary>The name of the row without a load.</summary>
    public const string Idle = "idle";

    /// <summary>The measured part of a turn.</summary>
    public required TimeSpan Window { get; init; }

    /// <summary>The turns of each side under each load.</summary>
    public required int Rounds { get; init; }

    /// <summary>How long a ring of ours works before its first turn, under all loads together.</summary>
    public required TimeSpan WarmUp { get; init; }

    public required int Keys { get; init; }

    public required int Nodes { get; init; }

    /// <summary>The names of the rows; empty = all.</summary>
    public required IReadOnlyList<string> Only { get; init; }

    /// <summary>The <c>KvNode.dll</c> of our side; null = this repository's.</summary>
    public required string? Build { get; init; }

    /// <summary>The <c>KvNode.dll</c> that takes etcd's place; null = none.</summary>
    public required string? Baseline { get; init; }

    public bool Includes(string row) => Only.Count == 0 || Only.Contains(row);
}
