using KvBench.Comparison;

namespace KvBench.Rates;

/// <summary>Sends paced loads at rising rates. The rings take turns at each rate, as in a comparison.</summary>
internal sealed class RateBenchmark(IReadOnlyList<Ring> rings, ComparisonOptions options)
{
    /// <summary>This many are open before a turn, so that a short stall does not also cost new connections.</summary>
    private const int WarmConnections = 256;

    private readonly List<RateRun> _runs = [];

    public async Task<IReadOnlyList<RateRun>> Run(IReadOnlyList<int> rates)
    {
        // Writes come last: an overload of them leaves work behind.
        Workload[] loads = [DataSet.Usual.Gets, DataSet.Usual.Puts];
        // A node runs other code under a light load than under a heavy one.
        var light = loads.Select(load => load with { Callers = 2 });
        foreach (var ring in rings)
            await ComparisonBenchmark.WarmUp(ring, [.. loads, .. light], options);
        foreach (var load in loads)
        {
            foreach (var rate in rates.Distinct().Order())
                await Measure(load, rate);
        }

        return _runs;
    }

    private async Task Measure(Workload load, int rate)
    {
        var turns = new List<(Ring Ring, Timeline Timeline)>();
        foreach (var ring in ComparisonBenchmark.InTurn(rings.Where(ring => !IsPastLimit(ring, load)), options.Rounds))
        {
            Console.WriteLine($"{load.Title}, {rate:N0}/s, {ring.Name}");
            await ring.Resume();
            turns.Add((ring, await Turn(ring, load, rate)));
            await ring.Tidy();
            ring.Pause();
        }

        _runs.AddRange(turns.GroupBy(turn => turn.Ring, turn => turn.Timeline)
            .Select(ofRing => new RateRun(ofRing.Key.Name, load.Title, rate, [.. ofRing])));
    }

    /// <summary>A single rate that was not held may be due to a stall of the machine.</summary>
    private bool IsPastLimit(Ring ring, Workload load) =>
        _runs.FindAll(run => run.Ring == ring.Name && run.Load == load.Title)
            is [.., { IsHeld: false }, { IsHeld: false }];

    /// <summary>Asks one server: our first node, or etcd's leader on a shared connection.</summary>
    private async Task<Timeline> Turn(Ring ring, Workload load, int rate)
    {
        var way = ring.Ways.Where(way => !way.IsSpread).MaxBy(way => way.IsShared)!;
        var clients = ring.Connect(PacedLoad.Connections, way);
        using var paced = new PacedLoad([clients], load);
        await load.Over(clients.TakeLast(WarmConnections), seed: 1).Run(RingLoads.LeadIn);
        await ring.Settle();
        var timeline = await paced.Run(rate, options.Turn);
        await paced.Finish();
        return timeline;
    }
}
