namespace KvBench.Comparison;

/// <summary>Measures the rings in turn. Only the ring whose turn it is runs: the others are paused.</summary>
internal sealed class ComparisonBenchmark(
    IReadOnlyList<Ring> rings, OrderedDictionary<string, Workload> loadsByName, ComparisonOptions options)
{
    private static readonly TimeSpan FirstSeconds = Scale.Seconds(15);

    private readonly ComparisonResult _result = new([.. rings.Select(ring => ring.Name)]);

    /// <summary>By the kind of store, so that all variants of ours are asked alike.</summary>
    private readonly Dictionary<(Type Store, Workload Load), Way> _ways = [];

    private Workload Puts => loadsByName["put"];

    public async Task<ComparisonResult> Run()
    {
        var loads = loadsByName.Where(load => options.Includes(load.Key)).Select(load => load.Value).ToList();
        foreach (var ring in rings)
            await WarmUp(ring, loads.Count > 0 ? loads : [Puts], options);
        foreach (var load in loads)
            await MeasureLoad(await BestRuns(load), run => Turn(run, options.Turn));
        if (options.Includes(ComparisonOptions.Idle))
            await MeasureIdle();
        if (options.Includes(ComparisonOptions.Faults))
            await MeasureFaults();
        if (options.Includes(ComparisonOptions.Start))
        {
            var early = Puts with { Title = $"PUT, the first {FirstSeconds.TotalSeconds} s after a start" };
            await MeasureLoad([.. (await BestRuns(Puts)).Select(run => run with { Load = early })], TurnAfterStart);
        }

        return _result;
    }

    /// <summary>Every other round goes backwards (A B B A), so that a drift of the machine favours none.</summary>
    public static IEnumerable<T> InTurn<T>(IEnumerable<T> items, int rounds) =>
        Enumerable.Range(0, rounds).SelectMany(round => round % 2 == 0 ? items : items.Reverse());

    /// <summary>The ring is charged for the work that the turn leaves behind, but not for its upkeep.</summary>
    private static async Task Turn(LoadRun run, TimeSpan length)
    {
        await run.Ring.Resume();
        await run.Ring.Settle();
        await run.Ring.Measure(run.Load, length, run.Tally, run.Way);
        run.Mebibytes.Add(run.Ring.Mebibytes);
        await run.Ring.Tidy();
        run.Ring.Pause();
    }

    /// <summary>On new processes and empty folders, from the moment that all are ready.</summary>
    private static async Task TurnAfterStart(LoadRun run)
    {
        var (ring, load, way) = run;
        await Task.WhenAll(Enumerable.Range(0, ring.Size).Select(ring.Wipe));
        await ring.Start();
        await ring.WithCallers(load, way, seed: 0, loop => ring.Measure(loop, FirstSeconds, run.Tally));
        run.Mebibytes.Add(ring.Mebibytes);
        ring.Pause();
    }

    /// <summary>Goes through the loads twice, so that the runtime has seen them all when it optimizes.</summary>
    public static async Task WarmUp(Ring ring, List<Workload> loads, ComparisonOptions options)
    {
        Console.WriteLine($"{ring.Name}: filling and warming up");
        await ring.Start();
        foreach (var data in loads.Select(load => load.Data).OfType<DataSet>().Distinct())
            await ring.Fill(data);

        if (options.WithAlternatives.Contains(ring))
            loads = [.. loads, .. loads.Select(load => load.Alternative).OfType<Workload>()];

        // etcd compiles nothing at run time, and keeps up to 100,000 writes in memory, however large.
        var length = options.WarmUp * (ring is EtcdRing ? 0.25 : 1) / (2 * loads.Count);
        for (var pass = 0; pass < 2; pass++)
        {
            foreach (var load in loads)
                await ring.Load(load, Task.Delay(length), options.TriesWays ? ring.Ways[^1] : null);
            await ring.Tidy();
            await ring.Settle();
        }

        ring.Pause();
    }

    private async Task<LoadRun[]> BestRuns(Workload load)
    {
        foreach (var ring in rings.Where(ring => !_ways.ContainsKey((ring.GetType(), load))))
            _ways[(ring.GetType(), load)] = await BestWay(ring, load);
        return [.. rings.Select(ring => new LoadRun(ring, load, _ways[(ring.GetType(), load)]))];
    }

    /// <summary>Trials do not count in the result, where the luckiest would favour the store with more ways.</summary>
    private async Task<Way> BestWay(Ring ring, Workload load)
    {
        if (!options.TriesWays || load.Callers == 1)
            return ring.Ways[0];
        LoadRun[] trials = [.. ring.Ways.Select(way => new LoadRun(ring, load, way))];
        foreach (var trial in InTurn(trials, options.TrialRounds ?? options.Rounds))
            await Turn(trial, options.Turn / 3);
        _result.Trials.AddRange(trials);
        return trials.MaxBy(trial => trial.Tally.Total.Rate)!.Way;
    }

    private async Task MeasureLoad(LoadRun[] runs, Func<LoadRun, Task> turn)
    {
        var alternatives = Array.ConvertAll(runs, AlternativeTo);
        foreach (var run in InTurn(runs.Union(alternatives), options.Rounds))
        {
            await turn(run);
            Console.WriteLine($"{run.Load.Title}, {run.Ring.Name}: {run.Tally.Turns[^1].Rate:N0}/s");
        }

        _result.Rows.Add(Row.Of(runs));
        if (alternatives[0] != runs[0])
            _result.Rows.Add(Row.Of(alternatives));
    }

    /// <summary>The run itself, if its ring or its load has no alternative.</summary>
    private LoadRun AlternativeTo(LoadRun run) =>
        run.Load.Alternative is { } load && options.WithAlternatives.Contains(run.Ring)
            ? new LoadRun(run.Ring, load, run.Way)
            : run;

    /// <summary>Idle rings do not compete for the processor, so they share their turns.</summary>
    private async Task MeasureIdle()
    {
        Console.WriteLine("resting");
        await Task.WhenAll(rings.Select(ring => ring.Resume()));
        await Task.Delay(Scale.Seconds(30));
        var shares = await Task.WhenAll(rings.Select(async ring =>
        {
            var samples = new double[options.Rounds];
            for (var round = 0; round < samples.Length; round++)
                samples[round] = await ring.ShareOfCore(2 * options.Turn);
            return samples;
        }));
        _result.Rows.Add(new Row("idle, all nodes", share => $"{share:P1} of a core", shares));
        _result.Rows.Add(new Row(
            "memory of a node after all loads", size => $"{size:N0} MiB",
            [.. rings.Select(ring => new[] { ring.Mebibytes })]));
        foreach (var ring in rings)
            ring.Pause();
    }

    /// <summary>A ring without a leader has the same figures in the rows of both roles.</summary>
    private async Task MeasureFaults()
    {
        var hasRoles = rings.Any(ring => ring.Leader is not null);
        var gaps = new List<(Ring Ring, Fault Fault, WriteGaps Gaps)>();
        foreach (var fault in Fault.All.Where(fault => hasRoles || fault.HitsLeader))
        {
            var turns = InTurn(rings, options.Rounds);
            foreach (var ring in turns.Where(ring => ring.Leader is not null || fault.HitsLeader))
            {
                await ring.Resume();
                gaps.Add((ring, fault, await fault.Measure(ring, Puts)));
                ring.Pause();
                Console.WriteLine($"{fault.Title(hasRoles)}, {ring.Name}");
            }

            AddRow(fault, $"no write, {fault.Title(hasRoles)}", gap => gap.ThroughOthers);
            AddRow(fault, "the same for a client of that node", gap => gap.OfItsClient);
        }

        void AddRow(Fault fault, string title, Func<WriteGaps, TimeSpan> figure) => _result.Rows.Add(new Row(
            title, time => $"{time:N0} ms",
            [.. rings.Select(ring => GapsOf(ring, fault).Select(gap => figure(gap).TotalMilliseconds).ToArray())]));

        IEnumerable<WriteGaps> GapsOf(Ring ring, Fault fault) =>
            from gap in gaps
            where gap.Ring == ring && gap.Fault == (ring.Leader is null ? fault with { HitsLeader = true } : fault)
            select gap.Gaps;
    }
}
