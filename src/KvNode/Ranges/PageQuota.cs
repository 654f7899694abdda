namespace KvNode.Ranges;

/// <summary>
/// How much a cluster range asks of one node, so that all pages reach about the same key, and together cost no more on
/// a large ring than on a small one. A quota that is too small costs another round trip, never an entry.
/// </summary>
/// <param name="Share">See <see cref="KeyShares"/>.</param>
/// <param name="Nodes">How many nodes the range scans.</param>
/// <param name="ChunkSize">The most bytes in a page.</param>
internal readonly record struct PageQuota(double Share, int Nodes, int ChunkSize)
{
    /// <summary>With fewer entries in a page, chance outweighs the share, and a round covers only a few keys.</summary>
    private const int FewEntries = 8;

    private const double ByteHeadroom = 1.1;

    /// <inheritdoc cref="NodeLimits.RangePage"/>
    public int MinKeys { get; init; } = NodeLimits.Default.RangePage;

    public int Bytes { get; private init; } = (int)Math.Clamp(ByteHeadroom * Share * ChunkSize, 1, ChunkSize);

    /// <summary>The last page had at most half the room that the node's values call for.</summary>
    public bool WasTooSmall { get; private init; }

    private int Pages { get; init; }

    /// <summary>The minimum doubles with each page, to get past deleted keys, or more copies than expected.</summary>
    /// <param name="wanted">How many keys the range has yet to show.</param>
    public int Entries(long wanted)
    {
        var entries = Math.Max(MostAmong(wanted), Math.ScaleB(Share * MinKeys, Pages));
        return (int)Math.Min(Math.Ceiling(entries), Math.Max(MinKeys, ChunkSize / ScannedPage.Overhead));
    }

    /// <summary>The quota after a page of so many entries. If only a few have fit, it gets more bytes.</summary>
    public PageQuota After(int entries)
    {
        var bytes = (int)Math.Clamp((long)Bytes * FewEntries / Math.Max(entries, 1), Bytes, ChunkSize);
        return this with { Pages = Pages + 1, Bytes = bytes, WasTooSmall = bytes / 2 >= Bytes };
    }

    /// <summary>
    /// Keys are hashed, so a node's count is binomial. The largest of n counts is expected within sqrt(2 ln n) standard
    /// deviations of the mean; with half a deviation more, under 5 % of the rounds fall short.
    /// </summary>
    private double MostAmong(long keys)
    {
        var mean = Share * keys;
        var deviations = Math.Sqrt(2 * Math.Log(Nodes)) + 0.5;
        return Math.Min(keys, mean + deviations * Math.Sqrt(mean * (1 - Share)) + 1);
    }
}
