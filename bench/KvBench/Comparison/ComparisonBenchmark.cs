namespace KvBench.Comparison;

/// <summary>
/// Puts the same loads on each side in turn (A B A B). Only the side whose turn it is runs: the other is paused.
/// </summary>
internal sealed class ComparisonBenchmark(
    IReadOnlyList<Side> sides, ComparisonOptions options, CancellationToken cancellation)
{
    /// <summary>Unmeasured load before a window, which opens the connections and lets their buffers grow.</summary>
    private static readonly TimeSpan LeadIn = TimeSpan.FromMilliseconds(300);

    private readonly Workloads _workloads = new(options.Keys);

    public async Task<ComparisonResult> Run()
    {
        var loads = _workloads.All.Where(load => options.Includes(load.Name)).ToList();
        foreach (var side in sides)
            side.Pause();
        foreach (var side in sides)
            await WarmUp(side, loads.Count > 0 ? loads : [_workloads.All[0]]);

        var rows = new List<LoadRow>();
        foreach (var load in loads)
            rows.Add(await Measure(load));
        var idle = options.Includes(ComparisonOptions.Idle) ? await MeasureIdle() : null;
        return new ComparisonResult([.. sides.Select(side => side.Name)], options.Nodes, rows, idle);
    }

    /// <summary>Goes through the loads twice, so that the runtime has seen them all when it optimizes.</summary>
    private async Task WarmUp(Side side, List<Workload> loads)
    {
        Console.WriteLine($"{side.Name}: filling and warming up");
        await side.Resume(cancellation);
        if (loads.Any(load => load.NeedsKeys))
            Fill(side);
        var length = options.WarmUp * side.WarmUpShare / (2 * loads.Count);
        foreach (var (index, load) in loads.Concat(loads).Index())
        {
            using var generator = new LoadGenerator(load, side.Connect, seed: options.Rounds + index);
            generator.Run(length, new Tally(load.Entries), cancellation);
        }

        side.Tidy();
        await side.Settle(cancellation);
        side.Pause();
    }

    private void Fill(Side side)
    {
        using var client = side.Connect();
        foreach (var batch in _workloads.Filling)
        {
            cancellation.ThrowIfCancellationRequested();
            if (client.Ask(batch).Failure is { } failure)
                throw new InvalidOperationException($"{side.Name} could not be filled: {failure}");
        }
    }

    private async Task<LoadRow> Measure(Workload load)
    {
        var tallies = sides.Select(_ => new Tally(load.Entries)).ToList();
        for (var round = 0; round < options.Rounds; round++)
        {
            foreach (var (side, tally) in sides.Zip(tallies))
                await Turn(side, load, round, tally);
            var rates = sides.Zip(tallies, (side, tally) => $"{side.Name} {tally.Rates[^1]:N0}/s");
            Console.WriteLine($"{load.Title}: {string.Join(", ", rates)}");
        }

        return new LoadRow(load, tallies);
    }

    /// <summary>The side is charged for the work that the window leaves behind, but not for its upkeep.</summary>
    private async Task Turn(Side side, Workload load, int round, Tally tally)
    {
        await side.Resume(cancellation);
        await side.Settle(cancellation);
        using (var generator = new LoadGenerator(load, side.Connect, seed: round))
        {
            generator.Run(LeadIn, new Tally(load.Entries), cancellation);
            var before = side.Processor;
            generator.Run(options.Window, tally, cancellation);
            await side.Settle(cancellation);
            tally.ChargeServers(side.Processor - before);
        }

        if (load.Writes)
            side.Tidy();
        side.Pause();
    }

    /// <summary>Idle rings do not compete for the processor, so they share one window.</summary>
    private async Task<double[]> MeasureIdle()
    {
        Console.WriteLine("resting");
        foreach (var side in sides)
            await side.Resume(cancellation);
        var length = 2 * options.Rounds * options.Window;
        await Task.Delay(length, cancellation);
        return await Task.WhenAll(sides.Select(side => side.ShareOfCore(length, cancellation)));
    }
}
