namespace KvSimulation.Plans;

/// <summary>
/// The default mix: draws which kinds of request and of fault a seed has. It has only a few, and many of each, since a
/// run with a little of everything seldom has enough of one thing (Groce and others, "Swarm Testing", 2012).
/// </summary>
internal sealed record Swarm(ulong Seed)
{
    /// <summary>Each of these is drawn alone, for this share of the seeds.</summary>
    private static readonly Dictionary<Feature, double> Shares = new()
    {
        [Feature.Leases] = 0.08,
        [Feature.Laggards] = 0.03,
        [Feature.Vetoes] = 0.03,
        [Feature.Members] = 0.6,
        [Feature.Calm] = 0.35,
        [Feature.Crowds] = 0.7,
        [Feature.Followers] = 0.5,
        [Feature.Zones] = 0.15,
        [Feature.Async] = 0.2,
        [Feature.Snapshot] = 0.15,
        [Feature.OldBackups] = 0.15,
        [Feature.Lasting] = 0.3,
        [Feature.Refusals] = 0.25,
        [Feature.SmallLimits] = 0.4,
        [Feature.Ambushes] = 0.85,
        [Feature.Duels] = 0.5,
        [Feature.Storms] = 0.5,
    };

    private static readonly (Feature Kind, double Weight)[] Requests =
    [
        (Feature.Transactions, 4), (Feature.Conditions, 3), (Feature.Ranges, 3), (Feature.Watches, 2.5),
        (Feature.Batches, 2), (Feature.Increments, 1.5), (Feature.Expiry, 1.5), (Feature.Windows, 1.5),
    ];

    private static readonly (FaultKinds Kind, double Weight)[] OfMachines =
    [
        (FaultKinds.Crash, 4), (FaultKinds.Pause, 3), (FaultKinds.Partition, 3), (FaultKinds.Network, 3),
        (FaultKinds.Power, 2), (FaultKinds.Lag, 2), (FaultKinds.Clock, 2), (FaultKinds.Disk, 2), (FaultKinds.Doubt, 2),
        (FaultKinds.Exception, 2), (FaultKinds.Stop, 1), (FaultKinds.Rolling, 1), (FaultKinds.Congestion, 1),
        (FaultKinds.Ring, 1), (FaultKinds.FarClock, 1),
    ];

    private static readonly (FaultKinds Kind, double Weight)[] OfOperator =
    [
        (FaultKinds.Move, 8), (FaultKinds.Loss, 5), (FaultKinds.Rollback, 5), (FaultKinds.Folder, 1),
        (FaultKinds.NewDisks, 1), (FaultKinds.Copies, 1), (FaultKinds.Disaster, 1), (FaultKinds.Relocation, 1),
    ];

    /// <summary>What was asked for, and is not drawn.</summary>
    public IReadOnlyDictionary<Feature, bool> Given { get; init; } = new Dictionary<Feature, bool>();

    /// <summary>Null = drawn. With given faults, requests and faults come at their usual, lower rates.</summary>
    public FaultKinds? GivenFaults { get; init; }

    /// <summary>The first members; null = drawn.</summary>
    public int? GivenNodes { get; init; }

    /// <summary>Of each key, if members change; null = drawn.</summary>
    public int? GivenCopies { get; init; }

    /// <summary>Null = drawn.</summary>
    public ConditionUse? GivenConditions { get; init; }

    private bool ChangesMembers => !Given.GetValueOrDefault(Feature.Calm) && Has(Feature.Members);

    private bool HasBallots =>
        GivenConditions is { } use ? use != ConditionUse.None : Has(Feature.Conditions) || Has(Feature.Increments);

    public bool Has(Feature feature) => Given.TryGetValue(feature, out var isOn) ? isOn : feature switch
    {
        Feature.Expiry or Feature.Ranges when GivenFaults is not null => true,
        Feature.Refusals or Feature.SmallLimits when GivenFaults is not (null or FaultKinds.All) => false,
        Feature.Storms or Feature.Followers when GivenFaults is not null => false,
        // Nodes with a database make no backups, and load no snapshots.
        Feature.Snapshot or Feature.OldBackups when DrawnSettings.HasDatabase(Seed) => false,
        _ when Shares.TryGetValue(feature, out var share) => new SimulationRandom(Seed, $"{feature}").Chance(share),
        _ => Few("kinds of request", Requests, One("number of requests", 0, 1, 1, 2, 2, 2, 3, 3, 4)).Contains(feature),
    };

    /// <summary>The run, on quick hardware.</summary>
    public RunOptions Draw()
    {
        var ring = DrawRing();
        var run = ring with
        {
            Conditions = GivenConditions ?? (HasBallots ? ConditionUse.Mixed : ConditionUse.None),
            HasExpiry = Has(Feature.Expiry),
            HasRanges = Has(Feature.Ranges),
            Increments = Has(Feature.Increments),
            Transactions = Has(Feature.Transactions),
            Crowds = Has(Feature.Crowds),
            Watches = Has(Feature.Watches),
            Followers = Has(Feature.Followers),
            HasBatches = Has(Feature.Batches),
            HasWindows = Has(Feature.Windows),
            HasAsyncDurability = Has(Feature.Async),
            Snapshot = Has(Feature.Snapshot),
            OldBackups = Has(Feature.OldBackups),
            Lasting = Has(Feature.Lasting),
            Refusals = Has(Feature.Refusals) ? DrawRefusals() : RefusalKinds.None,
            HasSmallLimits = Has(Feature.SmallLimits),
            Ambushes = Has(Feature.Ambushes),
            Storms = Has(Feature.Storms),
        };
        return GivenFaults is { } faults ? run with { Faults = faults } : Concentrate(run);
    }

    /// <summary>Half of the rings have more nodes than copies, so that a key's owners can change altogether.</summary>
    private RunOptions DrawRing()
    {
        var nodes = GivenNodes ?? One("nodes", 1, 3, 3, 3, 3, 3, 4, 4, 4, 5, 5, 5);
        var needsDefaults = HasBallots || Has(Feature.Watches) || Has(Feature.Transactions)
            || Has(Feature.OldBackups) || (Has(Feature.Ranges) && GivenFaults is null);
        var ring = ChangesMembers ? MemberProfile.Of(Seed, nodes, needsDefaults, GivenCopies)
            : Has(Feature.Calm) ? CalmProfile.Of(Seed) with { Nodes = GivenNodes ?? CalmProfile.Of(Seed).Nodes }
            : Profile.Of(Seed) with { Nodes = nodes };
        return Has(Feature.Zones) ? ZoneProfile.Of(ring, GivenNodes) : ring;
    }

    private RefusalKinds DrawRefusals()
    {
        (RefusalKinds, double)[] further = [(RefusalKinds.Space, 1), (RefusalKinds.Memory, 1), (RefusalKinds.Links, 1)];
        return Few("kinds of refusal", further, One("number of refusals", 0, 1, 1, 2))
            .Aggregate(RefusalKinds.Journal, (all, kind) => all | kind);
    }

    /// <summary>The fewer kinds a run has, the more it has of each, so that all runs cost about the same.</summary>
    private RunOptions Concentrate(RunOptions run)
    {
        var faults = DrawFaults(run);
        // A stage of a move ends only while all nodes are well.
        var seconds = run.Members is null ? One("fault interval", 1.5, 2, 3) : One("fault interval", 1.5, 3, 8);
        var emphasis = Requests.Count(request => Has(request.Kind)) switch { < 2 => 2, 2 => 1.5, _ => 1 };
        // Nothing happens between storms, so such a run is shorter. A move needs its time.
        var length = run is { HasStorms: true, Members: null, Lasting: false } ? run.Length / 2 : run.Length;
        return run with
        {
            IsConcentrated = true,
            Emphasis = emphasis * (run.HasStorms ? 3 : 1),
            Faults = faults,
            // A storm is wasted on a ring without a majority.
            FaultInterval = run.IsCalm ? run.FaultInterval : TimeSpan.FromSeconds(seconds * (run.HasStorms ? 2 : 1)),
            // Each rollback waits until all peers have seen data that is newer than its snapshot.
            Length = length * (faults.HasFlag(FaultKinds.Rollback) ? 1.5 : 1),
        };
    }

    private FaultKinds DrawFaults(RunOptions run)
    {
        var possible = OfMachines.Where(fault => !run.IsCalm || FaultKinds.OfOneNode.HasFlag(fault.Kind));
        FaultKinds[] kinds =
        [
            .. Few("kinds of fault", possible, One("number of faults", 1, 2, 2, 3, 3, 4)),
            .. run.Members is null ? [] : Few("kinds of change", OfOperator, One("number of changes", 1, 2, 2, 3)),
            // The rest is what a circumstance would be pointless without.
            run.Zones is null ? FaultKinds.None : FaultKinds.Outage,
            run is { Zones: not null, Members: not null } ? FaultKinds.Zones : FaultKinds.None,
            run is { Members: null, Nodes: DuelPlanner.Nodes, HasAmbushes: true } && Has(Feature.Duels)
                ? FaultKinds.Crash | FaultKinds.Network
                : FaultKinds.None,
            run.HasStorms ? FaultKinds.Network : FaultKinds.None,
            run.HasAsyncDurability ? FaultKinds.Power : FaultKinds.None,
            run is { Lasting: true, Members: null } ? FaultKinds.Disk : FaultKinds.None,
            run is { OldBackups: true, Members: not null } ? FaultKinds.Move : FaultKinds.None,
        ];
        return kinds.Aggregate((all, kind) => all | kind);
    }

    private T One<T>(string stream, params T[] choices) =>
        choices[new SimulationRandom(Seed, stream).Next(choices.Length)];

    /// <summary>Draws different kinds by weight: each has an exponential clock, and the first ones win.</summary>
    private List<T> Few<T>(string stream, IEnumerable<(T Kind, double Weight)> choices, int count)
    {
        var chance = new SimulationRandom(Seed, stream);
        var ranked = choices.OrderBy(choice => -Math.Log(1 - chance.NextDouble()) / choice.Weight);
        return [.. ranked.Take(count).Select(choice => choice.Kind)];
    }
}
