namespace KvBench.Caching;

/// <summary>The report of <see cref="CacheBenchmark"/>, in Markdown.</summary>
internal static class CacheTables
{
    public static string Figures(IEnumerable<CacheLoad> loads)
    {
        var table = Markdown.Table(
            "call", "calls/s", "p50 ms", "p99 ms", "client's us", "servers' us", "requests a call", "errors");
        foreach (var load in loads)
        {
            var tally = load.Tally;
            var total = load.Tally.Total;
            table.AddRow(
                load.Name, $"{total.Rate:N0}", $"{tally.Latency(50):F1}", $"{tally.Latency(99):F1}",
                $"{total.GeneratorTime:N0}", $"{total.ServerTime:N0}", $"{load.RequestsPerCall:F2}", tally.Failed);
        }

        return table.ToMarkDownString();
    }

    /// <summary>What a cache's call costs, as a multiple of a bare one; in brackets, the range of the rounds.</summary>
    public static string Ratios(params (CacheLoad Cache, CacheLoad Bare)[] pairs)
    {
        var table = Markdown.Table("ratio", "time a call", "CPU time", "p50");
        foreach (var (cache, bare) in pairs)
        {
            table.AddRow(
                $"{cache.Name} / {bare.Name}", Ratio(cache.Tally, bare.Tally, turn => 1 / turn.Rate),
                Ratio(cache.Tally, bare.Tally, turn => turn.GeneratorTime + turn.ServerTime),
                $"{cache.Tally.Latency(50) / bare.Tally.Latency(50):F2}");
        }

        return table.ToMarkDownString();
    }

    private static string Ratio(Tally cache, Tally bare, Func<Turn, double> cost)
    {
        var rounds = cache.Turns.Zip(bare.Turns, (one, other) => cost(one) / cost(other)).ToList();
        return $"{cost(cache.Total) / cost(bare.Total):F2} ({rounds.Min():F2} to {rounds.Max():F2})";
    }
}
