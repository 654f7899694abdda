namespace KvSimulation.Plans;

/// <summary>All that a run does by itself; what the nodes and the network do is drawn while it runs.</summary>
/// <param name="Elements">By time.</param>
internal sealed record Plan(RunOptions Options, IReadOnlyList<PlanElement> Elements)
{
    /// <summary>Of faults that last for long: so many times the mean time between others.</summary>
    private const int Rarer = 3;

    public IEnumerable<PlannedRequest> Requests => Elements.OfType<PlannedRequest>();

    public IEnumerable<PlannedOperation> Operations => Elements.OfType<PlannedOperation>();

    public IEnumerable<PlannedFault> Faults => Elements.OfType<PlannedFault>();

    /// <summary>All that clients use, in order.</summary>
    public IReadOnlyList<string> Keys =>
    [
        .. Operations.Select(operation => operation.Key)
            .Union(Elements.OfType<PlannedTransaction>().SelectMany(one => one.Steps).Select(step => step.Key))
            .Order(StringComparer.Ordinal),
    ];

    public static Plan Of(RunOptions options)
    {
        var ambushes = new AmbushPlanner(options);
        IEnumerable<PlanElement> elements =
        [
            .. options.HasStorms ? Load(options).Select(StormPlanner.Crowd) : Load(options),
            .. options.HasStorms ? new StormPlanner(options).Plan() : [],
            .. options.HasWatches ? new WatchPlanner(options).Requests() : [],
            .. options.HasFollowers ? new FollowerPlanner(options).Requests() : [],
            .. options.IsCalm
                ? FaultsInTurn(options).Select(fault => options.Ambushes ? ambushes.Aim(fault) : fault)
                : OverlappingFaults(options),
            .. options.HasAmbushes ? ambushes.Elements() : [],
            .. options.HasDuels ? new DuelPlanner(options).Elements() : [],
            .. options.HasLastingFaults ? new LastingPlanner(options).Plan() : [],
            .. options.Members is null ? [] : new DeletionPlanner(options).Plan(),
            .. MemberChanges(options),
            .. options.Snapshot ? new SnapshotPlanner(options).Plan() : [],
            .. options.HasOldBackups ? new OldBackupPlanner(options).Elements() : [],
        ];
        if (options.HasBatches)
            elements = new BatchPlanner(options).Extend(elements);
        if (options.HasWindows)
            elements = new WindowPlanner(options).Extend(elements);
        return new Plan(options, [.. elements.OrderBy(element => element.At)]);
    }

    /// <summary>The requests whose times depend on no fault.</summary>
    private static IEnumerable<PlannedRequest> Load(RunOptions options) =>
    [
        .. new OperationPlanner(options).Plan(),
        .. options.HasExpiry ? new BriefPlanner(options).Plan() : [],
        .. options.HasConditions ? new ConditionPlanner(options).Plan() : [],
        .. options.HasIncrements ? new CounterPlanner(options).Plan() : [],
        .. options.HasTransactions ? new TransactionPlanner(options).Requests() : [],
        .. options.HasCrowds ? new CrowdPlanner(options).Requests() : [],
        .. options.HasHeldLease ? new LeasePlanner(options).Plan() : [],
        .. options.HasRanges ? new RangePlanner(options).Plan() : [],
    ];

    private static IEnumerable<PlanElement> MemberChanges(RunOptions options)
    {
        PlannedFault[] changes =
        [
            .. new MemberPlanner(options).Plan(),
            .. new RoutinePlanner(options).Plan(),
            .. new ZonePlanner(options).Plan(),
        ];
        return [.. changes, .. options.HasMoveAmbushes ? new MovePlanner(options).Elements(changes) : []];
    }

    private static IEnumerable<PlannedFault> FaultsInTurn(RunOptions options) =>
        new FaultPlanner(options, "faults", FaultKinds.OfOneNode | FaultKinds.Outage, options.FaultInterval, -1)
            .PlanInTurn();

    private static IEnumerable<PlannedFault> OverlappingFaults(RunOptions options)
    {
        // Ambushes take the place of some, so that a run costs the same.
        var interval = (options.HasAmbushes ? 2 : 1) * options.FaultInterval;
        if (options.IsConcentrated)
            return Of("faults", FaultKinds.OfMachines, rarer: 1, -1);
        return
        [
            .. Of("faults", FaultKinds.Sudden, rarer: 1, -1),
            .. Of("gradual faults", FaultKinds.Gradual, Rarer, -1_000_000),
            // Each version of the ring starts the stage of a move anew.
            .. Of("ring changes", FaultKinds.Ring, options.Members is null ? 1 : Rarer, -2_000_000),
            .. Of("far clocks", FaultKinds.FarClock, Rarer, -3_000_000),
            .. Of("outages", FaultKinds.Outage, Rarer, -7_000_000),
            .. Of("exceptions", FaultKinds.Exception, rarer: 1, -9_000_000),
            .. Of("lags", FaultKinds.Lag, Rarer, -21_000_000),
            .. Of("doubts", FaultKinds.Doubt, Rarer, -22_000_000),
        ];

        IEnumerable<PlannedFault> Of(string stream, FaultKinds group, int rarer, int firstNumber)
        {
            // No ambush sets a clock wrong.
            var mean = (options.Faults & group & AmbushPlanner.Effects) == 0 ? options.FaultInterval : interval;
            return new FaultPlanner(options, stream, group, rarer * mean, firstNumber).Plan();
        }
    }
}
