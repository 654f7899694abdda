namespace KvNode.History;

/// <summary>What the <see cref="StartChecks"/> decide, and <see cref="StartGuard"/> carries out.</summary>
internal closed record Verdict
{
    /// <summary>These facts give no reason to distrust the data.</summary>
    internal sealed record Serve : Verdict;

    /// <summary>The node has lost data. It runs, but counts in no quorum until its peers have refilled it.</summary>
    internal sealed record Refill(string Reason) : Verdict;

    /// <summary>The node must not run with this data.</summary>
    /// <param name="Message">Tells the operator why, and what to do.</param>
    internal sealed record Refuse(string Message) : Verdict;
}
