using KvBench.Comparison;

namespace KvBench.Overload;

/// <summary>Floods each ring in turn with multiples of its capacity, while a modest neighbour writes too.</summary>
/// <param name="connections">The flood's limit of unanswered requests, for each server.</param>
internal sealed class OverloadBenchmark(IReadOnlyList<Ring> rings, ComparisonOptions options, int connections)
{
    public const int NeighbourRate = 50;

    /// <summary>Enough for the neighbour's rate, even if every answer takes until the deadline.</summary>
    private const int NeighbourConnections = 150;

    private static readonly TimeSpan MaxLag = TimeSpan.FromMilliseconds(100);

    /// <summary>
    /// Unmeasured load before and after a turn. Without it, the first requests would find empty queues, and the last
    /// ones no rivals.
    /// </summary>
    private static readonly TimeSpan Margin = Scale.Seconds(PacedLoad.Timeout.TotalSeconds);

    private static readonly Workload NeighbourLoad = new DataSet(1_000, Prefix: "neighbour").Puts;

    /// <summary>Writes need no filled ring. Large values come last, since they leave the most work behind.</summary>
    private static readonly Workload[] Floods =
    [
        DataSet.Usual.Puts with { Title = "small PUT", Callers = 256, Data = null },
        new DataSet(1_000, 100_000, "large").Puts with { Title = "100 KB PUT", Callers = 24, Data = null },
    ];

    /// <param name="factors">The multiples of each ring's capacity to offer.</param>
    public async Task<IReadOnlyList<OverloadRun>> Run(IReadOnlyList<double> factors)
    {
        foreach (var ring in rings)
            await ComparisonBenchmark.WarmUp(ring, [.. Floods], options);
        var runs = new List<OverloadRun>();
        foreach (var load in Floods)
        {
            var capacities = new Dictionary<Ring, double>();
            foreach (var ring in rings)
                capacities[ring] = await Turn(ring, $"{load.Title}, capacity", () => Capacity(ring, load));
            foreach (var (factor, ring) in factors.Distinct().Order().SelectMany(_ => rings, ValueTuple.Create))
            {
                runs.Add(await Turn(
                    ring, $"{load.Title}, {factor} times capacity", () => Flood(ring, load, capacities[ring], factor)));
            }
        }

        return runs;
    }

    /// <summary>All our nodes are asked, or etcd's leader on a shared connection.</summary>
    private static Way WayTo(Ring ring) =>
        ring.Ways.Last(way => way.IsSpread == (ring.Leader is null)) with { Deadline = PacedLoad.Timeout };

    private static IEnumerable<IEnumerable<IStoreClient>> ByServer(IStoreClient[] clients, Ring ring) =>
        clients.Index().GroupBy(client => client.Index % ring.Size, client => client.Item);

    /// <summary>Thousands of new connections during a turn would leave the generator no time to send.</summary>
    private static Task Open(IEnumerable<IStoreClient> clients) => Parallel.ForEachAsync(
        clients, new ParallelOptions { MaxDegreeOfParallelism = 64 },
        async (client, _) => await client.Ask(NeighbourLoad.Next(0, Random.Shared)));

    private static async Task<T> Turn<T>(Ring ring, string title, Func<Task<T>> measure)
    {
        Console.WriteLine($"{title}, {ring.Name}");
        await ring.Resume();
        await ring.Settle();
        var result = await measure();
        // A ring may still be busy with requests whose callers have given up, and may have another leader.
        await ring.WaitUntilWhole();
        await ring.Tidy();
        ring.Pause();
        return result;
    }

    private async Task<double> Capacity(Ring ring, Workload load)
    {
        var tally = new Tally();
        await ring.WithCallers(load, WayTo(ring), seed: 0, async loop =>
        {
            await loop.Run(Margin);
            await loop.Run(options.Turn, tally);
        });
        return tally.Total.Rate > 0 ? tally.Total.Rate : throw new InvalidOperationException(
            $"{ring.Name} completed no {load.Title}: {string.Join("; ", tally.Failures.Keys)}");
    }

    private async Task<OverloadRun> Flood(Ring ring, Workload load, double capacity, double factor)
    {
        var flooders = ring.Connect(ring.Size * connections, WayTo(ring));
        var neighbours = ring.Connect(NeighbourConnections, WayTo(ring) with { IsNeighbour = true });
        using var flood = new PacedLoad(ByServer(flooders, ring), load) { MaxLag = MaxLag };
        using var neighbour = new PacedLoad(ByServer(neighbours, ring), NeighbourLoad);
        var mostInFlight = (int)(factor * capacity * PacedLoad.Timeout.TotalSeconds);
        await Open(flooders.TakeLast(mostInFlight).Concat(neighbours));

        var end = Task.Delay(Margin + options.Turn + Margin);
        var lag = ReadLag.Longest(Task.Delay(Margin), end);
        var timelines = await Task.WhenAll(flood.Run(factor * capacity, end), neighbour.Run(NeighbourRate, end));
        await Task.WhenAll(flood.Finish(), neighbour.Finish());
        var measured = Array.ConvertAll(timelines, timeline => timeline.Between(Margin, Margin + options.Turn));
        return new OverloadRun(ring.Name, load.Title, capacity, factor, measured[0], measured[1], await lag);
    }
}
