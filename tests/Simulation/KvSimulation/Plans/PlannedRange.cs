namespace KvSimulation.Plans;

/// <summary>A client reads the values of a part of the key space, chunk by chunk.</summary>
/// <param name="IsCluster">Over all nodes, or what the one node holds.</param>
/// <param name="FirstKey">Included.</param>
/// <param name="EndKey">Excluded; null = behind the last key.</param>
/// <param name="Limit">At most so many values; null = all.</param>
/// <param name="Chunks">The client leaves after so many; null = it stays to the end.</param>
internal sealed record PlannedRange(
    int Number,
    TimeSpan At,
    int Client,
    int Node,
    bool IsCluster,
    string FirstKey,
    string? EndKey,
    int? Limit,
    int? Chunks)
    : PlannedRequest(Number, At, Client, Node)
{
    /// <summary>How long the store may take for a chunk.</summary>
    public required TimeSpan Timeout { get; init; }

    /// <summary>The longest that the reader waits for a move to end. Its client does other work meanwhile.</summary>
    public TimeSpan Stall { get; init; }

    /// <summary>It is a listing, in pages of at most this many entries; null = one range.</summary>
    public int? PageSize { get; init; }

    /// <summary>Of a listing: where the keys' folders end; null = there are none.</summary>
    public string? Delimiter { get; init; }
}
