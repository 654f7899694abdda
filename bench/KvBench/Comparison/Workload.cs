using KvBench.Clients;

namespace KvBench.Comparison;

/// <summary>A row of the comparison: what each connection asks.</summary>
/// <param name="Name">For <c>--only</c>.</param>
/// <param name="Next">Draws a request for the connection with this number.</param>
internal sealed record Workload(string Name, string Title, int Connections, Func<int, Random, Request> Next)
{
    /// <summary>How many entries a request counts as.</summary>
    public int Entries { get; init; } = 1;

    public bool Writes { get; init; } = true;

    /// <summary>Whether it uses the keys that are written before the first turn.</summary>
    public bool NeedsKeys { get; init; } = true;
}
