namespace KvSimulation.Plans;

/// <summary>A client watches for a while. Whenever its connection ends, it opens the next one.</summary>
/// <param name="Key">Of a long poll; or the prefix of a stream, which is the same for all watches of a client.</param>
/// <param name="For">Then the client leaves; null = it stays until its next watch, or until all has healed.</param>
/// <param name="Timeout">How long the node may go on without a majority.</param>
internal sealed record PlannedWatch(
    int Number, TimeSpan At, int Client, int Node, string Key, TimeSpan? For, TimeSpan Timeout)
    : PlannedRequest(Number, At, Client, Node)
{
    /// <summary>Of each long poll; null = it is a stream.</summary>
    public TimeSpan? Wait { get; init; }

    /// <summary>How long the client takes for each reply.</summary>
    public TimeSpan Pause { get; init; }

    /// <summary>Whether the stream begins with the client's token.</summary>
    public bool Resumes { get; init; } = true;

    /// <summary>How the client saves after a reset; null = it is no follower.</summary>
    public PlannedSave? Backup { get; init; }
}
