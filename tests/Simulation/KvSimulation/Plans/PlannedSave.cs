namespace KvSimulation.Plans;

/// <summary>A client saves a snapshot of some of the <see cref="TransactionKeys"/>, or a follower its own.</summary>
/// <param name="PageSize">The most entries of a page.</param>
/// <param name="Timeout">Of each of its requests.</param>
internal sealed record PlannedSave(
    int Number, TimeSpan At, int Client, int Node, string Prefix, int PageSize, TimeSpan Timeout)
    : PlannedRequest(Number, At, Client, Node)
{
    /// <summary>Before each page.</summary>
    public TimeSpan Pause { get; init; }

    /// <summary>It waits up to so long for a transaction to begin its pivot; null = it does not wait.</summary>
    public TimeSpan? AwaitsPivotFor { get; init; }

    /// <summary>So long after the view has opened, somebody takes it for abandoned; null = nobody does.</summary>
    public TimeSpan? ClosedAfter { get; init; }

    /// <inheritdoc cref="PlannedTransaction.MustSucceed"/>
    public bool MustSucceed { get; init; }

    /// <summary>Its listing through that node.</summary>
    public PlannedRange RangeOn(int node) => new(
        Number, At, Client, node, IsCluster: true, Prefix, Prefix is "" ? null : $"{KeyPrefix.Of(Prefix).End}",
        Limit: null, Chunks: null)
    {
        Timeout = Timeout,
        PageSize = PageSize,
    };
}
