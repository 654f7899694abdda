namespace KvNode.Peers;

/// <summary>What a <see cref="ReleaseWatch"/> is made for.</summary>
internal sealed record ReleaseWatchPlan
{
    public required PeerTable Peers { get; init; }

    /// <summary>Time between two looks.</summary>
    public required TimeSpan Interval { get; init; }

    /// <summary>Whether a node of a former release answers at this address.</summary>
    public required Func<string, Task<bool>> IsFormer { get; init; }

    /// <summary>Gets the addresses of all that were found, after each look.</summary>
    public required Action<IReadOnlyList<string>> Found { get; init; }
}
