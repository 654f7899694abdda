namespace KvBench.Listing;

/// <summary>One client reads pages from rings of different sizes in turn, so that all meet the same noise.</summary>
internal static class ListingBenchmark
{
    private const int Rounds = 5;
    private const int WarmUpRounds = 3;

    private static readonly int PagesPerRound = Scale.Count(200);

    public static async Task<string> Run(int[] sizes)
    {
        var rings = Array.ConvertAll(sizes, keys => new ListedRing(keys));
        try
        {
            foreach (var ring in rings)
                await ring.StartAndFill();
            return await Compare(rings);
        }
        finally
        {
            foreach (var ring in rings)
                await ring.DisposeAsync();
        }
    }

    private static async Task<string> Compare(ListedRing[] rings)
    {
        var table = Markdown.Table("limit", "values", "keys", "median ms", "p99 ms", "ms of CPU time");
        await Measure(rings, limit: 100, withValues: true, WarmUpRounds);
        await Measure(rings, limit: 1000, withValues: false, WarmUpRounds);
        foreach (var (limit, withValues) in new[] { (1000, true), (1000, false), (100, true), (100, false) })
        {
            foreach (var (ring, cost) in rings.Zip(await Measure(rings, limit, withValues, Rounds)))
            {
                var times = cost.Times.Select(time => time.TotalMilliseconds).Order().ToList();
                table.AddRow(
                    limit, withValues ? "yes" : "no", $"{ring.Keys:N0}", $"{times[times.Count / 2]:F2}",
                    $"{times[times.Count * 99 / 100]:F1}", $"{cost.Processor.TotalMilliseconds / times.Count:F2}");
            }
        }

        return table.ToMarkDownString();
    }

    private static async Task<Cost[]> Measure(ListedRing[] rings, int limit, bool withValues, int rounds)
    {
        var costs = Array.ConvertAll(rings, _ => new Cost());
        for (var round = 0; round < rounds; round++)
        {
            foreach (var (ring, cost) in rings.Zip(costs))
            {
                var before = ring.Processor;
                for (var page = 0; page < PagesPerRound; page++)
                    cost.Times.Add(await ring.TimePage(limit, withValues));
                cost.Processor += ring.Processor - before;
            }
        }

        return costs;
    }

    private sealed class Cost
    {
        public List<TimeSpan> Times { get; } = [];

        public TimeSpan Processor { get; set; }
    }
}
