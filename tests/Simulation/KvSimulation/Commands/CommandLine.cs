using System.CommandLine;
using KvSimulation.Leases;
using KvSimulation.Overload;
using KvSimulation.Plans;

namespace KvSimulation.Commands;

/// <summary>The command and its options.</summary>
internal static class CommandLine
{
    private static readonly Option<ulong> Seed =
        new("--seed") { Description = "what all chance is drawn from", DefaultValueFactory = _ => 1 };

    private static readonly Option<int> Seeds =
        new("--seeds") { Description = "how many seeds, counted upwards", DefaultValueFactory = _ => 1 };

    private static readonly Option<bool> Overload = new("--overload")
    {
        Description = "floods a ring with slow disks; only --flood, --nodes and --set change such a run",
    };

    private static readonly Option<FloodKind[]> Floods =
        new("--flood") { Description = "the kinds of flood [default: all]", AllowMultipleArgumentsPerToken = true };

    private static readonly Option<bool> Health = new("--health")
    {
        Description = "compares the ring's verdict with what clients get; only --nodes, --faults and --set apply",
    };

    private static readonly Option<bool?> Laggards = new("--laggards")
    {
        Description = "whether steady writes meet slow disks; only --set applies [default: drawn if no option is set]",
    };

    private static readonly Option<bool?> Vetoes = new("--vetoes")
    {
        Description = "whether transactions miss two nodes; only --nodes and --set apply [default: as for --laggards]",
    };

    private static readonly Option<bool?> Leases = new("--leases")
    {
        Description = "whether leases meet suspended nodes; only --nodes and --set apply [default: as for --laggards]",
    };

    private static readonly Option<double?> Hours =
        new("--hours") { Description = "virtual time under load for each seed [default: 12 to 33 seconds]" };

    private static readonly Option<string> Faults = new("--faults")
    {
        Description = "what goes wrong: all, none, or some of "
            + string.Join(", ", Enum.GetNames<FaultKinds>().Select(name => name.ToLowerInvariant())),
        DefaultValueFactory = _ => "all",
    };

    private static readonly Option<string?> Refusals = new("--refusals")
    {
        Description = "what refuses at random: some of "
            + string.Join(", ", Enum.GetNames<RefusalKinds>().Select(name => name.ToLowerInvariant()))
            + " [default: drawn, or none if --faults is given]",
    };

    private static readonly Option<bool?> SmallLimits = new("--small-limits")
    {
        Description = "whether the nodes' limits and capacities shrink [default: drawn, or false if --faults is given]",
    };

    private static readonly Option<int?> Nodes =
        new("--nodes") { Description = "nodes in the ring [default: drawn]" };

    private static readonly Option<int?> Copies =
        new Option<int?>("--copies") { Description = "copies of each key, if members change [default: drawn]" }
            .AcceptOnlyFromAmong("2", "3");

    private static readonly Option<int?> Spares =
        new("--spares") { Description = "the least number of spare machines, if members change [default: 1]" };

    private static readonly Option<bool?> Members =
        new("--change-members") { Description = "whether nodes come, go and lose their data [default: drawn]" };

    private static readonly Option<ConditionUse?> Conditions = new("--conditions")
    {
        Description = "conditional writes: none, mixed with plain ones, or refused by the tables [default: drawn]",
    };

    private static readonly Option<bool?> Watches =
        new("--watches") { Description = "whether clients watch keys and prefixes [default: drawn]" };

    private static readonly Option<bool?> Increments =
        new("--increments") { Description = "whether runs with conditions have counters too [default: drawn]" };

    private static readonly Option<bool?> Batches =
        new("--batches") { Description = "whether clients send batches too [default: drawn]" };

    private static readonly Option<bool?> Windows =
        new("--windows") { Description = "whether some plain writes have a window [default: drawn]" };

    private static readonly Option<bool?> Async =
        new("--async") { Description = "whether the nodes have async durability [default: drawn]" };

    private static readonly Option<bool?> Ambushes =
        new("--ambushes") { Description = "whether faults wait for brief moments, such as a save [default: drawn]" };

    private static readonly Option<bool?> Snapshot =
        new("--snapshot") { Description = "whether the ring is founded from a snapshot [default: drawn]" };

    private static readonly Option<bool?> OldBackups =
        new("--old-backups") { Description = "whether new members bring old backups [default: drawn]" };

    private static readonly Option<bool?> Transactions =
        new("--transactions") { Description = "whether clients run transactions and save snapshots [default: drawn]" };

    private static readonly Option<bool?> Crowds =
        new("--crowds") { Description = "whether runs with transactions have crowds and adds too [default: drawn]" };

    private static readonly Option<bool?> Calm =
        new("--calm") { Description = "whether members are fixed, and only one fails at a time [default: drawn]" };

    private static readonly Option<bool?> Lasting =
        new("--lasting") { Description = "whether a disk of fixed members stays broken for long [default: drawn]" };

    private static readonly Option<bool?> Zones =
        new("--zones") { Description = "whether the nodes have zones, and whole zones fail [default: drawn]" };

    private static readonly Option<int?> Clients = new("--clients") { Description = "how many [default: drawn]" };

    private static readonly Option<int?> HotKeys =
        new("--hot-keys") { Description = "keys that many clients use at the same time [default: drawn]" };

    private static readonly Option<double?> Rate =
        new("--rate") { Description = "operations of a client in a second [default: drawn]" };

    private static readonly Option<double?> FaultInterval = new("--fault-interval")
    {
        Description = "mean time between two faults, in seconds [default: 3, or 2 if members change]",
    };

    private static readonly Option<string[]> Set = new("--set")
    {
        Description = "one key of the nodes' configuration; may be given several times",
        HelpName = "key=value",
    };

    private static readonly Option<int> Parallel = new("--parallel")
    {
        Description = "runs at the same time, each on a core",
        DefaultValueFactory = _ => 1,
    };

    private static readonly Option<string?> HistoryFolder =
        new("--history")
        {
            Description = "folder for each history, as a file and as a timeline, and for the nodes' log",
            HelpName = "FOLDER",
        };

    private static readonly Option<bool> Shrink =
        new("--shrink") { Description = "looks for fewer operations and faults with which a failing seed still fails" };

    private static readonly Option<bool> UntilObjection =
        new("--until-objection") { Description = "ends with the first seed that a checker objects to" };

    private static readonly Option<bool> Serve = new("--serve") { Hidden = true };

    public static RootCommand Create(string[] arguments)
    {
        var command = new RootCommand("Runs a whole cluster in one thread under virtual time, and judges what its "
            + "clients saw. The exit status is 1 when a promise was not kept")
        {
            Seed, Seeds, Hours, Faults, Nodes, Clients, HotKeys, Rate, FaultInterval, Set, Parallel, HistoryFolder,
            Windows, Async, Ambushes, Snapshot, OldBackups,
            Members, Copies, Spares, Conditions, Watches, Increments, Batches, Calm, Zones,
            LatencyOptions.Slow, LatencyOptions.RoundTrip, LatencyOptions.Sync, LatencyOptions.SlowNodes,
            Transactions, Crowds, Lasting, Refusals, SmallLimits,
            Overload, Floods, Health, Laggards, Vetoes, Leases, Shrink, UntilObjection, Serve,
        };
        command.SetAction(parsed => Run(parsed, arguments));
        return command;
    }

    private static int Run(ParseResult parsed, string[] arguments)
    {
        var runner = new SeedRunner(parsed.GetValue(HistoryFolder));
        var isOverload = parsed.GetValue(Overload);
        if (parsed.GetValue(Serve))
        {
            SeedRunner.Serve(RunSeed);
            return 0;
        }

        ulong[] seeds =
            [.. Enumerable.Range(0, parsed.GetValue(Seeds)).Select(run => parsed.GetValue(Seed) + (ulong)run)];
        var parallel = parsed.GetValue(Parallel);
        using var processes = new SeedProcesses([.. arguments, Serve.Name], parallel);
        return new RunCommand(
            parsed.GetValue(UntilObjection),
            Replay(isOverload ? arguments : [.. arguments, Shrink.Name]),
            parsed.GetValue(Shrink) && !isOverload ? ShrinkSeed : null)
            .Run(seeds.Length == 1 ? seeds.Select(RunSeed) : processes.Run(seeds));

        SeedReport RunSeed(ulong seed) => isOverload
            ? runner.Run(OverloadOf(seed) with { Set = parsed.GetValue(Set) ?? [] })
            : HasLeases(seed)
                ? runner.Run(new LeasePlan(seed, parsed.GetValue(Nodes)) { Set = parsed.GetValue(Set) ?? [] })
            : runner.Run(PlanOf(parsed, seed));

        bool HasLeases(ulong seed) => parsed.GetValue(Leases) ?? (IsAllDrawn(parsed) && LeasePlan.IsDrawn(seed));

        OverloadPlan OverloadOf(ulong seed) =>
            OverloadProfile.Of(seed, parsed.GetValue(Nodes), parsed.GetValue(Floods) ?? []);

        // Each key of a run with leases has only a few operations anyway.
        void ShrinkSeed(ulong seed)
        {
            if (!HasLeases(seed))
                ShrinkReport.Write(PlanOf(parsed, seed), Console.Out);
        }
    }

    /// <summary>The same runs, but for what each seed has of its own.</summary>
    private static string Replay(string[] arguments)
    {
        string[] own = [Seed.Name, Seeds.Name, Parallel.Name, HistoryFolder.Name];
        var rest = arguments.Where((argument, i) =>
            !own.Contains(argument) && (i == 0 || !own.Contains(arguments[i - 1])) && argument != UntilObjection.Name);
        return string.Join(' ', ["dotnet run -c Release --project tests/Simulation/KvSimulation --", .. rest]);
    }

    private static Plan PlanOf(ParseResult parsed, ulong seed) => parsed.GetValue(Health)
        ? HealthProfile.Of(seed, FaultsOf(parsed), parsed.GetValue(Nodes), parsed.GetValue(Set))
        : parsed.GetValue(Vetoes) ?? (IsAllDrawn(parsed) && VetoPlanner.IsDrawn(seed))
            ? new VetoPlanner(seed, parsed.GetValue(Nodes), parsed.GetValue(Set)).Plan()
        : parsed.GetValue(Laggards) ?? (IsAllDrawn(parsed) && LaggardProfile.IsDrawn(seed))
            ? LaggardProfile.Of(seed, set: parsed.GetValue(Set))
        : Plan.Of(OptionsOf(parsed, seed));

    private static bool IsAllDrawn(ParseResult parsed) => parsed.CommandResult.Command.Options
        .Except<Option>([Seed, Seeds, Set, Parallel, HistoryFolder, Shrink, UntilObjection, Serve])
        .All(option => parsed.GetResult(option) is null or { Implicit: true });

    private static FaultKinds FaultsOf(ParseResult parsed) =>
        Enum.Parse<FaultKinds>(parsed.GetValue(Faults)!, ignoreCase: true);

    private static RefusalKinds RefusalsOf(ParseResult parsed, ulong seed) => parsed.GetValue(Refusals) is { } kinds
        ? Enum.Parse<RefusalKinds>(kinds, ignoreCase: true)
        : FaultsOf(parsed) == FaultKinds.All ? RefusalProfile.KindsOf(seed) : RefusalKinds.None;

    /// <summary>What was not asked for is drawn.</summary>
    private static RunOptions OptionsOf(ParseResult parsed, ulong seed)
    {
        var calm = parsed.GetValue(Calm);
        var changesMembers = calm != true && (parsed.GetValue(Members) ?? MemberProfile.IsDrawn(seed));
        var (watches, transactions) = (parsed.GetValue(Watches), parsed.GetValue(Transactions));
        var needsDefaults = watches == true || transactions == true;
        var drawn = changesMembers
            ? MemberProfile.Of(seed, parsed.GetValue(Nodes), needsDefaults, parsed.GetValue(Copies))
            : calm ?? CalmProfile.IsDrawn(seed) ? CalmProfile.Of(seed) : Profile.Of(seed);
        if (HasZones(parsed, seed))
            drawn = ZoneProfile.Of(drawn, parsed.GetValue(Nodes));
        if (transactions == true && drawn.Conditions == ConditionUse.Refused)
            drawn = drawn with { Conditions = ConditionUse.Mixed };
        drawn = drawn.On(LatencyOptions.Of(parsed, drawn));
        return drawn with
        {
            Length = parsed.GetValue(Hours) is { } hours ? TimeSpan.FromHours(hours) : drawn.Length,
            Faults = FaultsOf(parsed),
            Refusals = RefusalsOf(parsed, seed),
            HasSmallLimits = parsed.GetValue(SmallLimits)
                ?? (FaultsOf(parsed) == FaultKinds.All && RefusalProfile.HasSmallLimits(seed)),
            Nodes = parsed.GetValue(Nodes) ?? drawn.Nodes,
            Spares = parsed.GetValue(Spares) ?? drawn.Spares,
            Conditions = parsed.GetValue(Conditions) ?? drawn.Conditions,
            Watches = watches ?? drawn.Watches,
            Increments = parsed.GetValue(Increments) ?? drawn.Increments,
            HasBatches = parsed.GetValue(Batches) ?? BatchPlanner.IsDrawn(seed),
            HasWindows = parsed.GetValue(Windows) ?? WindowPlanner.IsDrawn(seed),
            HasAsyncDurability = parsed.GetValue(Async) ?? Profile.IsAsync(seed),
            Ambushes = parsed.GetValue(Ambushes) ?? AmbushPlanner.IsDrawn(seed),
            Snapshot = parsed.GetValue(Snapshot) ?? SnapshotPlanner.IsDrawn(seed),
            OldBackups = parsed.GetValue(OldBackups) ?? OldBackupPlanner.IsDrawn(seed),
            Transactions = transactions ?? TransactionPlanner.IsDrawn(seed),
            Crowds = parsed.GetValue(Crowds) ?? CrowdPlanner.IsDrawn(seed),
            Lasting = parsed.GetValue(Lasting) ?? LastingPlanner.IsDrawn(seed),
            Clients = parsed.GetValue(Clients) ?? drawn.Clients,
            HotKeys = parsed.GetValue(HotKeys) ?? drawn.HotKeys,
            Rate = parsed.GetValue(Rate) ?? drawn.Rate,
            Set = parsed.GetValue(Set) ?? [],
            FaultInterval = TimeSpan.FromSeconds(parsed.GetValue(FaultInterval) ?? drawn.FaultInterval.TotalSeconds),
        };
    }

    /// <summary>Tables that refuse conditions allow no zones either.</summary>
    private static bool HasZones(ParseResult parsed, ulong seed) =>
        parsed.GetValue(Zones) ?? (ZoneProfile.IsDrawn(seed) && parsed.GetValue(Conditions) != ConditionUse.Refused);
}
