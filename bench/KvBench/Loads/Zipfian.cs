namespace KvBench.Loads;

/// <summary>
/// YCSB's request distribution "zipfian": a rank among ten billion, with the exponent 0.99, is hashed onto the keys. So
/// the hottest key gets 3.8 % of the requests, however many keys there are. Like YCSB, it draws ranks by the
/// approximation of Gray et al., "Quickly Generating Billion-Record Synthetic Databases".
/// </summary>
internal static class Zipfian
{
    private const double Ranks = 1e10;
    private const double Exponent = 0.99;

    /// <summary>The sum of 1 / rank ^ exponent over all ranks.</summary>
    private const double TotalWeight = 26.469028;

    private const double FirstShare = 1 / TotalWeight;

    private static readonly double FirstTwoShare = FirstShare * (1 + Math.Pow(2, -Exponent));
    private static readonly double Slope = (1 - Math.Pow(2 / Ranks, 1 - Exponent)) / (1 - FirstTwoShare);

    public static int Draw(Random random, int keys) => (int)Math.Abs(Fnv1a(RankAt(random.NextDouble())) % keys);

    private static long RankAt(double quantile) => quantile < FirstShare ? 0
        : quantile < FirstTwoShare ? 1
        : (long)(Ranks * Math.Pow(1 - Slope * (1 - quantile), 1 / (1 - Exponent)));

    private static long Fnv1a(long number)
    {
        var hash = 0xcbf29ce484222325;
        for (var shift = 0; shift < 64; shift += 8)
            hash = (hash ^ (byte)(number >> shift)) * 0x100000001b3;
        return (long)hash;
    }
}
