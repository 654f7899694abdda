namespace KvCluster.Tests.Health;

/// <summary>A fault, and what must be said while it lasts.</summary>
/// <param name="Struck">How many of the three nodes it strikes.</param>
/// <param name="Condition">The condition of those nodes.</param>
/// <param name="Reasons">The codes that name those nodes, in alphabetical order.</param>
internal sealed record Row(
    string Name, Func<IReadOnlyList<Node>, Fault> Prepare, Traffic Traffic, int Struck, Condition Condition,
    Verdict Verdict, params string[] Reasons);

internal enum Traffic
{
    /// <summary>Only the node's own probes can find the fault.</summary>
    Idle,

    /// <summary>Clients write throughout, and must lose nothing.</summary>
    Loaded,
}

internal enum Condition
{
    Ready,
    NotReady,
    Exited,
}

/// <summary>The values are the exit codes of <c>akka-kv status</c> and <c>--check</c>.</summary>
internal enum Verdict
{
    Healthy = 0,
    Degraded = 8,
    Unavailable = 9,
}
