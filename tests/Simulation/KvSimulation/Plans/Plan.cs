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
        List<PlannedOperation> races =
        [
            .. options.HasConditions ? new ConditionPlanner(options).Plan() : [],
            .. options.HasIncrements ? new CounterPlanner(options).Plan() : [],
        ];
        List<PlannedRequest> transactions =
        [
            .. options.HasTransactions ? new TransactionPlanner(options).Requests() : [],
            .. options.HasCrowds ? new CrowdPlanner(options).Requests() : [],
        ];
        var (atBallots, atTransactions) = (new FaultAim(options, races), new TransactionAim(options, transactions));
        IEnumerable<PlanElement> elements =
        [
            .. new OperationPlanner(options).Plan(),
            .. options.HasExpiry ? new BriefPlanner(options).Plan() : [],
            .. races,
            .. transactions,
            .. options.HasHeldLease ? new LeasePlanner(options).Plan() : [],
            .. options.HasRanges ? new RangePlanner(options).Plan() : [],
            .. options.HasWatches ? new WatchPlanner(options).Requests() : [],
            .. options.IsCalm
                ? new FaultPlanner(
                    options, "faults", FaultKinds.OfOneNode | FaultKinds.Outage, options.FaultInterval, -1).PlanInTurn()
                    .Select(atTransactions.Aim)
                : MoveAmbushPlanner.Thin(
                    options, OverlappingFaults(options, options.HasTransactions ? atTransactions.Aim : atBallots.Aim)),
            .. options.HasAmbushes ? new AmbushPlanner(options).Plan() : [],
            .. options.HasDuels ? new DuelPlanner(options).Elements() : [],
            .. options.HasLastingFaults ? new LastingPlanner(options).Plan() : [],
            .. options.Members is null ? [] : new DeletionPlanner(options).Plan(),
            .. MemberChanges(options),
            .. options.HasSnapshot ? new SnapshotPlanner(options).Plan() : [],
            .. options.HasOldBackups ? new OldBackupPlanner(options).Elements() : [],
        ];
        if (options.HasBatches)
            elements = new BatchPlanner(options).Extend(elements);
        if (options.HasWindows)
            elements = new WindowPlanner(options).Extend(elements);
        return new Plan(options, [.. elements.OrderBy(element => element.At)]);
    }

    private static IEnumerable<PlanElement> MemberChanges(RunOptions options)
    {
        PlannedFault[] changes =
        [
            .. new MemberPlanner(options).Plan(),
            .. new RoutinePlanner(options).Plan(),
            .. new ZonePlanner(options).Plan(),
        ];
        return [.. changes, .. options.HasMoveAmbushes ? new MoveAmbushPlanner(options).Elements(changes) : []];
    }

    private static IEnumerable<PlannedFault> OverlappingFaults(RunOptions options, Func<PlannedFault, PlannedFault> aim)
    {
        if (options.IsConcentrated)
        {
            return new FaultPlanner(options, "faults", FaultKinds.OfMachines, options.FaultInterval, -1).Plan()
                .Select(aim);
        }

        // Each version of the ring starts the stage of a move anew.
        var ringInterval = (options.Members is null ? 1 : Rarer) * options.FaultInterval;
        // Ambushes take the place of some, so that a run costs the same.
        var isAmbushed = options.HasDuels || (options.HasAmbushes && (options.HasCrowds || options.HasAsyncDurability));
        var interval = (isAmbushed ? 1 + (1.0 / AmbushPlanner.Rarer) : 1) * options.FaultInterval;
        return
        [
            .. new FaultPlanner(options, "faults", FaultKinds.Sudden, interval, -1).Plan()
                .Select(aim),
            .. new FaultPlanner(
                options, "gradual faults", FaultKinds.Gradual, Rarer * options.FaultInterval, -1_000_000).Plan(),
            .. new FaultPlanner(options, "ring changes", FaultKinds.Ring, ringInterval, -2_000_000).Plan(),
            .. new FaultPlanner(
                options, "far clocks", FaultKinds.FarClock, Rarer * options.FaultInterval, -3_000_000).Plan(),
            .. new FaultPlanner(options, "outages", FaultKinds.Outage, Rarer * options.FaultInterval, -7_000_000).Plan()
                .Select(aim),
            .. new FaultPlanner(options, "exceptions", FaultKinds.Exception, options.FaultInterval, -9_000_000).Plan(),
            .. new FaultPlanner(options, "lags", FaultKinds.Lag, Rarer * options.FaultInterval, -21_000_000).Plan(),
            .. new FaultPlanner(options, "doubts", FaultKinds.Doubt, Rarer * options.FaultInterval, -22_000_000).Plan(),
        ];
    }
}
