namespace KvBench.Rings;

/// <summary>Puts loads on a ring.</summary>
internal static class RingLoads
{
    /// <summary>Unmeasured load before a turn, which opens the connections and lets their buffers grow.</summary>
    public static readonly TimeSpan LeadIn = Scale.Seconds(0.3);

    /// <summary>Writes every key once. A cold node may miss a deadline, so failed writes are repeated.</summary>
    public static Task Fill(this Ring ring, DataSet data) => Parallel.ForEachAsync(
        data.Filling().Chunk(10), new ParallelOptions { MaxDegreeOfParallelism = 4 }, async (requests, _) =>
        {
            using var client = ring.Connect(ring.Leader ?? 0);
            foreach (var request in requests)
            {
                await Eventually.Holds(
                    () => client.Ask(request).AsTask(), answer => answer.IsSuccess, $"filling {ring.Name}",
                    Eventually.Patience);
            }
        });

    /// <summary>Runs a load until a task ends, without counting the servers' CPU time.</summary>
    public static async Task<Tally> Load(this Ring ring, Workload load, Task end, Way? way = null)
    {
        var tally = new Tally(load.Entries);
        await ring.WithCallers(load, way, seed: Random.Shared.Next(1_000, 1_000_000), loop => loop.Run(end, tally));
        return tally;
    }

    /// <summary>Also waits for the work that is left behind, which the first turn would be charged with.</summary>
    /// <inheritdoc cref="WarmUp.UntilLevel"/>
    public static async Task WarmUntilLevel<TLoad>(
        this Ring ring, IReadOnlyList<TLoad> loads, Func<TLoad, TimeSpan, Task<Turn>> run, TimeSpan limit)
    {
        Console.WriteLine($"{ring.Name}: warming up");
        var warmUp = await WarmUp.UntilLevel(loads, run, limit, ring.Tidy);
        ring.WarmUps.Add(warmUp);
        Console.WriteLine(WarmUpReport.Line(ring.Name, warmUp));
        await ring.Settle();
    }

    /// <summary>Sends this many requests a second until a task ends. Its failure is left to the caller.</summary>
    /// <param name="servers">How many servers, from the first, are asked in turn.</param>
    public static async Task<Timeline> Pace(this Ring ring, int servers, Workload load, double rate, Task end)
    {
        using var paced = new PacedLoad(servers, ring.Connect, load);
        var timeline = await paced.Run(rate, Task.WhenAny(end));
        await paced.Finish();
        return timeline;
    }

    /// <summary>Adds a turn to the tally, on connections that are already in use.</summary>
    public static Task Measure(this Ring ring, Workload load, TimeSpan length, Tally tally, Way? way = null) =>
        ring.WithCallers(load, way, seed: tally.Turns.Count, async loop =>
        {
            await loop.Run(LeadIn);
            await ring.Measure(loop, length, tally);
        });

    /// <summary>Adds a turn to the tally, and charges it with the work that it leaves behind.</summary>
    public static async Task Measure(this Ring ring, ClosedLoop loop, TimeSpan length, Tally tally)
    {
        var before = ring.Processor;
        await loop.Run(length, tally);
        tally.ChargeLastTurn(ring.Processor - before, await ring.Settle());
    }

    public static async Task WithCallers(this Ring ring, Workload load, Way? way, int seed, Func<ClosedLoop, Task> use)
    {
        var clients = ring.Connect(load, way ?? ring.Ways[0]);
        try
        {
            await use(load.Over(clients, seed, ring.Name));
        }
        finally
        {
            Array.ForEach(clients, client => client.Dispose());
        }
    }
}
