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

    /// <summary>Whether there are rings of ours besides the first one and its control.</summary>
    private bool HasVariants => rings.Count(ring => ring is NodeRing) > 2;

    public async Task<ComparisonResult> Run()
    {
        var loads = loadsByName.Where(load => options.Includes(load.Key)).Select(load => load.Value).ToList();
        await MeasureLoads(loads);
        if (options.Includes(ComparisonOptions.Idle))
            await MeasureIdle();
        if (options.Includes(ComparisonOptions.Faults))
            await KeepingResults(MeasureFaults);
        if (options.Includes(ComparisonOptions.Start))
            await KeepingResults(MeasureStart);
        return _result;
    }

    /// <summary>Every other round goes backwards (A B B A), so that a drift of the machine favours none.</summary>
    public static IEnumerable<T> InTurn<T>(IEnumerable<T> items, int rounds) =>
        Enumerable.Range(0, rounds).SelectMany(round => round % 2 == 0 ? items : items.Reverse());

    /// <summary>
    /// Of two identical rings, the one that starts first can be slower for as long as it runs. So in the second order,
    /// the first ring starts last.
    /// </summary>
    public static IReadOnlyList<T>[] StartingOrders<T>(IReadOnlyList<T> items, bool both) =>
        both ? [items, [.. items.Skip(1), items[0]]] : [items];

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
        await ring.StartAnew();
        await ring.WithCallers(load, way, seed: 0, loop => ring.Measure(loop, FirstSeconds, run.Tally));
        run.Mebibytes.Add(ring.Mebibytes);
        ring.Pause();
    }

    /// <summary>Filling warms a ring too, so the warm-up is timed on new processes. They are left paused.</summary>
    public static async Task WarmUp(Ring ring, List<Workload> loads, ComparisonOptions options)
    {
        if (ring.WarmUps.Count == 0)
            await StartAndFill(ring, loads);
        await ring.Restart();

        if (options.WithAlternatives.Contains(ring))
            loads = [.. loads, .. loads.Select(load => load.Alternative).OfType<Workload>()];
        var way = options.TriesWays ? ring.Ways[^1] : null;
        await ring.WarmUntilLevel(
            loads, async (load, length) => (await ring.Load(load, Task.Delay(length), way)).Total, options.WarmUpLimit);
        ring.Pause();
    }

    private static async Task StartAndFill(Ring ring, List<Workload> loads)
    {
        Console.WriteLine($"{ring.Name}: filling");
        await ring.Start();
        foreach (var data in loads.Select(load => load.Data).OfType<DataSet>().Distinct())
            await ring.Fill(data);
        await ring.WaitUntilWhole();
        await ring.Settle();
    }

    private static async Task TakeTurns(IEnumerable<LoadRun> runs, int rounds, Func<LoadRun, Task> turn)
    {
        foreach (var run in InTurn(runs, rounds))
        {
            await turn(run);
            Console.WriteLine($"{run.Load.Title}, {run.Ring.Name}: {run.Tally.Turns[^1].Rate:N0}/s");
        }
    }

    /// <summary>A store that does not recover from a fault or a restart must not cost the rows before it.</summary>
    private async Task KeepingResults(Func<Task> measure)
    {
        try
        {
            await measure();
        }
        catch (Exception e) when (e is TimeoutException or InvalidOperationException or HttpRequestException)
        {
            Console.WriteLine(e.Message);
            _result.Interruptions.Add(e.Message.Split('\n')[0]);
            foreach (var ring in rings)
                ring.Pause();
        }
    }

    private async Task MeasureStart()
    {
        var early = Puts with { Title = $"PUT, the first {FirstSeconds.TotalSeconds} s after a start" };
        LoadRun[] runs = [.. (await BestRuns(Puts)).Select(run => run with { Load = early })];
        var hasLocal = rings.All(ring => ring is not NodeRing { Local: null });
        var local = early with { Title = $"{early.Title} of './build.sh run'" };
        LoadRun[][] rows = hasLocal ? [runs, Array.ConvertAll(runs, OnLocalRing)] : [runs];
        await TakeTurns(rows.SelectMany(row => row).Distinct(), options.Rounds, TurnAfterStart);
        _result.Rows.AddRange(rows.Select(Row.Of));

        LoadRun OnLocalRing(LoadRun run) => run.Ring is NodeRing ours ? new(ours.Local!, local, run.Way) : run;
    }

    /// <summary>The orders of starting get equal shares of the rounds, rounded up.</summary>
    private async Task MeasureLoads(List<Workload> loads)
    {
        var orders = StartingOrders(rings, both: HasVariants && loads.Count > 0);
        var rounds = (options.Rounds + orders.Length - 1) / orders.Length;
        var rowsByLoad = new OrderedDictionary<Workload, LoadRun[][]>();
        foreach (var order in orders)
        {
            foreach (var ring in order)
                await WarmUp(ring, loads.Count > 0 ? loads : [Puts], options);
            foreach (var load in loads)
            {
                if (!rowsByLoad.TryGetValue(load, out var rows))
                    rowsByLoad[load] = rows = await RowsOf(load);
                await TakeTurns(rows.SelectMany(runs => runs).Distinct(), rounds, run => Turn(run, options.Turn));
            }
        }

        _result.Rows.AddRange(
            from rows in rowsByLoad.Values
            from runs in rows
            select Row.Of(runs) with { HasBothOrders = orders.Length > 1 });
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

    /// <summary>The runs of a load's row, and those of its alternative's row if it has one.</summary>
    private async Task<LoadRun[][]> RowsOf(Workload load)
    {
        var runs = await BestRuns(load);
        var alternatives = Array.ConvertAll(runs, AlternativeTo);
        return alternatives[0] == runs[0] ? [runs] : [runs, alternatives];
    }

    /// <summary>The run itself, if its ring or its load has no alternative.</summary>
    private LoadRun AlternativeTo(LoadRun run) =>
        run.Load.Alternative is { } load && options.WithAlternatives.Contains(run.Ring)
            ? new LoadRun(run.Ring, load, run.Way)
            : run;

    /// <summary>Idle rings do not compete for the CPU, so they share their turns.</summary>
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
