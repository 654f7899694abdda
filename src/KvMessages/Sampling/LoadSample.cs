namespace KvMessages.Sampling;

/// <summary>The client requests that one node has seen in a few seconds.</summary>
/// <param name="Total">Exact.</param>
internal sealed record LoadSample(LoadCounts Total, Ranking Keys, Ranking Clients)
{
    public const int MaxSeconds = 60;

    public static readonly LoadSample Declined = new(default, Ranking.Empty, Ranking.Empty) { IsDeclined = true };

    /// <summary>Nothing was counted, since the node runs as many samples as it allows.</summary>
    public bool IsDeclined { get; init; }

    /// <summary>The watches that were open at the sample's end, by client. Each counts as one read.</summary>
    public Ranking Watches { get; init; } = Ranking.Empty;
}

/// <summary>What requests are counted under.</summary>
/// <param name="Kind">
/// Of keys: <c>key</c>, <c>prefix</c>, <c>range</c> or <c>watch</c>. Of a client: its API key's name, or empty.
/// </param>
/// <param name="Text">The key, the prefix or the range's start; a client's address.</param>
internal readonly record struct LoadName(string Kind, string Text);

/// <param name="Refused">The reads and writes that got 429 or 503.</param>
/// <param name="Bytes">The size of the values, listings and streams that were sent either way.</param>
internal readonly record struct LoadCounts(long Reads, long Writes, long Refused, long Bytes)
{
    /// <summary>A small request takes about as much CPU time as this many bytes of a large value.</summary>
    public const int Unit = 2 << 10;

    public long Requests => Reads + Writes;

    /// <summary>The entries that were read, written, listed or streamed.</summary>
    public long Keys { get; init; }

    /// <summary>
    /// What ballots and scans have cost beyond their requests and bytes. The operations of a batch share their
    /// messages, and so make it negative.
    /// </summary>
    public long Surcharge { get; init; }

    /// <summary>The cost by which admission shares a node, in bytes.</summary>
    public long Work => Requests * Unit + Bytes + Surcharge;

    public LoadCounts Plus(LoadCounts other) =>
        new(Reads + other.Reads, Writes + other.Writes, Refused + other.Refused, Bytes + other.Bytes)
        {
            Keys = Keys + other.Keys,
            Surcharge = Surcharge + other.Surcharge,
        };
}

/// <param name="Counts">Never more than the truth.</param>
/// <param name="Uncounted">The most requests that the counts may lack; 0 = they lack none.</param>
internal sealed record LoadRow(LoadName Name, LoadCounts Counts, long Uncounted)
{
    public long AtMost => Counts.Requests + Uncounted;
}
