namespace KvMessages.Sampling;

/// <summary>The client requests that one node has seen in a few seconds.</summary>
/// <param name="Total">Exact.</param>
internal sealed record LoadSample(LoadCounts Total, Ranking Keys, Ranking Clients)
{
    public const int MaxSeconds = 60;

    public static readonly LoadSample Declined = new(default, Ranking.Empty, Ranking.Empty) { IsDeclined = true };

    /// <summary>Nothing was counted, since the node runs as many samples as it allows.</summary>
    public bool IsDeclined { get; init; }
}

/// <summary>What requests are counted under.</summary>
/// <param name="Kind">
/// Of keys: <c>key</c>, <c>prefix</c>, <c>range</c> or <c>watch</c>. Of a client: its API key's name, or empty.
/// </param>
/// <param name="Text">The key, the prefix or the range's start; a client's address.</param>
internal readonly record struct LoadName(string Kind, string Text);

/// <param name="Refused">The reads and writes that got 429 or 503.</param>
/// <param name="Bytes">The size of the values and listings that were sent either way.</param>
internal readonly record struct LoadCounts(long Reads, long Writes, long Refused, long Bytes)
{
    public long Requests => Reads + Writes;

    public LoadCounts Plus(LoadCounts other) =>
        new(Reads + other.Reads, Writes + other.Writes, Refused + other.Refused, Bytes + other.Bytes);
}

/// <param name="Counts">Never more than the truth.</param>
/// <param name="Uncounted">The most requests that the counts may lack; 0 = they lack none.</param>
internal sealed record LoadRow(LoadName Name, LoadCounts Counts, long Uncounted)
{
    public long AtMost => Counts.Requests + Uncounted;
}
