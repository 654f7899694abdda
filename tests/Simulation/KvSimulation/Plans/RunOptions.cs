namespace KvSimulation.Plans;

/// <summary>What a run is made from; the same options are the same run.</summary>
internal sealed record RunOptions
{
    public required ulong Seed { get; init; }

    /// <summary>Virtual time under load.</summary>
    public TimeSpan Length { get; init; } = TimeSpan.FromSeconds(30);

    public int Nodes { get; init; } = 3;

    /// <summary>Null = the ring keeps its first <see cref="Nodes"/>.</summary>
    public MemberOptions? Members { get; init; }

    /// <summary>Null = no node ever names a zone.</summary>
    public ZoneOptions? Zones { get; init; }

    /// <summary>The first nodes, and the spare ones.</summary>
    public int Machines => Members is null ? Nodes : Math.Max(5, Nodes + Spares);

    /// <summary>The least number of spare machines, if members change.</summary>
    public int Spares { get; init; } = 1;

    /// <summary>Replicas of a key: the <c>from</c> of every operation.</summary>
    public int Copies => Members?.From ?? Math.Min(3, Nodes);

    public int Clients { get; init; } = 6;

    /// <summary>With those of conditions, counters, crowds, transactions and the held lease, in turn.</summary>
    public int AllClients => Clients + (HasConditions ? ConditionPlanner.Clients : 0)
        + (HasIncrements ? CounterPlanner.Clients : 0) + (HasCrowds ? CrowdPlanner.Clients : 0)
        + (HasTransactions ? TransactionPlanner.Clients : 0) + (HasHeldLease ? LeasePlanner.Clients : 0);

    /// <summary>Whether a <see cref="Swarm"/> has drawn its few kinds of fault. It then has many of each.</summary>
    public bool IsConcentrated { get; init; }

    /// <summary>Multiplies the rates of all requests but plain gets, puts and deletes.</summary>
    public double Emphasis { get; init; } = 1;

    /// <summary>The first member that loses its data again and again; null = any does.</summary>
    public int? Unlucky => IsConcentrated && Seed % 3 > 0 ? (int)(Seed / 3 % (ulong)Nodes) : null;

    /// <summary>Whether the <see cref="BriefPlanner"/> adds its requests.</summary>
    public bool HasExpiry { get; init; } = true;

    /// <summary>Whether the <see cref="RangePlanner"/> adds its ranges and listings.</summary>
    public bool HasRanges { get; init; } = true;

    public ConditionUse Conditions { get; init; }

    /// <summary>Runs whose requests all give <c>from</c> have none, since the ring's copies may differ.</summary>
    public bool HasConditions => Conditions != ConditionUse.None && Members is not { DefaultShare: 0 };

    public bool Increments { get; init; }

    public bool HasIncrements => Increments && HasConditions;

    /// <summary>Whether it follows the <see cref="CalmProfile"/>.</summary>
    public bool IsCalm { get; init; }

    public bool HasHeldLease => IsCalm && HasConditions;

    public Latencies Latencies { get; private init; } = Latencies.None;

    public bool Watches { get; init; }

    /// <inheritdoc cref="HasConditions"/>
    public bool HasWatches => Watches && Members is not { DefaultShare: 0 };

    public bool Followers { get; init; }

    /// <summary>Whether the <see cref="FollowerPlanner"/> adds its backups.</summary>
    public bool HasFollowers => Followers && HasWatches;

    public bool HasBatches { get; init; }

    public bool HasWindows { get; init; }

    /// <summary>Unlike the same key in <see cref="Set"/>, it has the judges excuse the unsynced writes.</summary>
    public bool HasAsyncDurability { get; init; }

    /// <summary>Whether a move may switch under load. Only a concentrated run is known to have none.</summary>
    public bool MayMove => Members is not null
        && (!IsConcentrated || (Faults & (FaultKinds.Move | FaultKinds.Copies | FaultKinds.Zones)) != 0);

    public bool Ambushes { get; init; }

    /// <summary>Whether the <see cref="AmbushPlanner"/> adds its faults, which may overlap with others.</summary>
    public bool HasAmbushes => Ambushes && !IsCalm;

    /// <summary>Whether the <see cref="MovePlanner"/> adds its faults and scans.</summary>
    public bool HasMoveAmbushes => HasAmbushes && Members is not null;

    /// <summary>Whether the <see cref="DuelPlanner"/> adds its writes and faults.</summary>
    public bool HasDuels => HasAmbushes && Members is null && Nodes == DuelPlanner.Nodes
        && Faults.HasFlag(FaultKinds.Crash | FaultKinds.Network);

    public bool Storms { get; init; }

    /// <summary>Whether the <see cref="StormPlanner"/> adds its faults, and crowds the requests into them.</summary>
    public bool HasStorms => Storms && !IsCalm && Machines > 1;

    /// <summary>Whether the ring is founded from a snapshot.</summary>
    public bool Snapshot { get; init; }

    public bool OldBackups { get; init; }

    /// <summary>Whether the <see cref="OldBackupPlanner"/> adds its joins and ranges.</summary>
    public bool HasOldBackups => OldBackups && Members is not null && Faults.HasFlag(FaultKinds.Move);

    public bool Transactions { get; init; }

    /// <inheritdoc cref="HasConditions"/>
    public bool HasTransactions => Transactions && Members is not { DefaultShare: 0 };

    public bool Crowds { get; init; }

    /// <summary>Whether the <see cref="CrowdPlanner"/> adds its transactions, which are the ones with adds.</summary>
    public bool HasCrowds => Crowds && HasTransactions;

    /// <summary>Transactions take the place of most races for single keys, so that a run costs the same.</summary>
    public double RaceShare => Emphasis * (HasTransactions ? 0.35 : 1);

    /// <summary>What a request needs besides, if it may meet the intent of a transaction that has stalled.</summary>
    public TimeSpan IntentDelay =>
        HasTransactions ? Latencies.Deadline(Latencies.IntentRounds, hasFault: true) : TimeSpan.Zero;

    /// <summary>How long the store may take for a chunk of a range.</summary>
    public TimeSpan RangeTimeout => TimeSpan.FromSeconds(2) + (Latencies.PlainRounds * Latencies.Round) + IntentDelay;

    public bool LongGrace { get; init; }

    /// <summary>Only where no tombstone is collected can a stream get through a move without a reset.</summary>
    public bool KeepsTombstones => LongGrace && HasWatches && !HasOldBackups;

    public FaultKinds Faults { get; init; } = FaultKinds.All;

    public RefusalKinds Refusals { get; init; }

    /// <summary>Whether it shrinks some of the <see cref="DrawnLimits"/>.</summary>
    public bool HasSmallLimits { get; init; }

    public bool Lasting { get; init; }

    /// <summary>Whether the <see cref="LastingPlanner"/> adds its faults. A move would wait for them to end.</summary>
    public bool HasLastingFaults => Lasting && Members is null && Faults.HasFlag(FaultKinds.Disk);

    /// <summary>Whether it follows the <see cref="HealthProfile"/>.</summary>
    public bool AuditsVerdict { get; init; }

    /// <summary>Keys that many clients use at the same time.</summary>
    public int HotKeys { get; init; } = 3;

    public int ColdKeys { get; init; } = 100;

    /// <summary>The mean time between two faults.</summary>
    public TimeSpan FaultInterval { get; init; } = TimeSpan.FromSeconds(3);

    /// <summary>Operations of a client in a second, if the store is quick enough.</summary>
    public double Rate { get; init; } = 4;

    /// <summary>
    /// Operations begin at multiples of this: the longer it is, the more of them meet. The default is any time.
    /// </summary>
    public TimeSpan Beat { get; init; } = new(1);

    /// <summary>Of most operations.</summary>
    public TimeSpan Timeout { get; init; } = TimeSpan.FromSeconds(2);

    /// <summary>Of every fifth operation.</summary>
    public TimeSpan ShortTimeout { get; init; } = TimeSpan.FromMilliseconds(200);

    /// <summary>Keys of the nodes' configuration that belong to the <see cref="Profile"/>.</summary>
    public IReadOnlyList<string> Settings { get; init; } = [];

    /// <summary>Keys of the nodes' configuration, as <c>key=value</c>.</summary>
    public IReadOnlyList<string> Set { get; init; } = [];

    /// <summary>Those that the seed draws; what is in <see cref="Set"/> wins.</summary>
    public IReadOnlyList<string> Drawn =>
    [
        .. Settings,
        .. DrawnSettings.Of(Seed),
        .. DrawnLimits.Of(this),
        .. MovePlanner.SettingsOf(this),
        .. StormPlanner.SettingsOf(this),
        .. Snapshot || HasOldBackups ? DrawnSettings.NoDatabase : [],
        .. Snapshot ? SnapshotPlanner.TinyCaches : [],
        .. HasWatches ? DrawnSettings.OfWatches(Seed) : [],
        .. HasFollowers ? FollowerPlanner.Settings : [],
        // A follower reads nothing while it closes its view, which on slow disks outlasts the usual 5 s.
        .. HasFollowers && Latencies.IsSlow ? ["kv.range.idle-timeout = 60s"] : Array.Empty<string>(),
        .. HasAsyncDurability ? ["kv.storage.durability = async"] : Array.Empty<string>(),
        .. KeepsTombstones ? DrawnSettings.LongGrace : [],
        .. Latencies.IsSlow ? DrawnSettings.OnSlowHardware : [],
        .. HasTransactions ? DrawnSettings.OfTransactions(Latencies) : [],
        .. UsesCopiesOfRing && Members is null && Nodes > Copies ? DrawnSettings.ThreeCopies : [],
    ];

    /// <summary>
    /// These must meet the requests that give their own number. Zones use it in their founding move, and the ring's
    /// health is judged by it.
    /// </summary>
    private bool UsesCopiesOfRing =>
        HasConditions || HasWatches || HasTransactions || Zones is not null || HasLastingFaults || Snapshot
        || (HasRanges && IsConcentrated);

    /// <summary>
    /// Whether ranges over the ring are read. They have the default quorum, which may miss a write with another
    /// <c>from</c>.
    /// </summary>
    public bool RangesSeeWrites => Members is null ? UsesCopiesOfRing || Nodes <= Copies : Members.DefaultShare > 0;

    public static string AddressOf(int machine) => $"node{machine}:4053";

    /// <summary>The same run on such hardware: its clients allow for it, and have time for fewer keys.</summary>
    public RunOptions On(Latencies latencies) => !latencies.IsSlow ? this : this with
    {
        Latencies = latencies,
        Length = Length + (IsCalm ? 16 * latencies.Round : TimeSpan.Zero),
        Timeout = Timeout + (Latencies.BallotRounds * latencies.Round),
        ShortTimeout = ShortTimeout + (1.5 * latencies.Round),
        ColdKeys = 16,
    };

    /// <summary>By name, for the history's head.</summary>
    public IReadOnlyDictionary<string, string> Describe() => new Dictionary<string, string>
    {
        ["ambushes"] = HasAmbushes ? "true" : "false",
        ["async"] = HasAsyncDurability ? "true" : "false",
        ["batches"] = HasBatches ? "true" : "false",
        ["beat"] = Text(Beat.TotalSeconds),
        ["calm"] = IsCalm ? "true" : "false",
        ["clients"] = Text(Clients),
        ["cold-keys"] = Text(ColdKeys),
        ["conditions"] = (HasConditions ? Conditions : ConditionUse.None).ToString().ToLowerInvariant(),
        ["crowds"] = HasCrowds ? "true" : "false",
        ["drawn"] = string.Join(" ", Drawn),
        ["expiry"] = IsConcentrated && HasExpiry ? "true" : "false",
        ["fault-interval"] = Text(FaultInterval.TotalSeconds),
        ["faults"] = Faults.ToString().Replace(" ", "", StringComparison.Ordinal).ToLowerInvariant(),
        ["followers"] = HasFollowers ? "true" : "false",
        ["health"] = AuditsVerdict ? "true" : "false",
        ["hot-keys"] = Text(HotKeys),
        ["increments"] = HasIncrements ? "true" : "false",
        ["lasting"] = HasLastingFaults ? "true" : "false",
        ["latencies"] = Latencies.ToString(),
        ["members"] = Members?.ToString() ?? "fixed",
        ["nodes"] = Text(Nodes),
        ["old-backups"] = HasOldBackups ? "true" : "false",
        ["ranges"] = IsConcentrated && HasRanges ? "true" : "false",
        ["rate"] = Text(Rate),
        ["refusals"] = Refusals.ToString().Replace(" ", "", StringComparison.Ordinal).ToLowerInvariant(),
        ["seconds"] = Text(Length.TotalSeconds),
        ["set"] = string.Join(" ", Set),
        ["short-timeout"] = Text(ShortTimeout.TotalSeconds),
        ["small-limits"] = HasSmallLimits ? "true" : "false",
        ["snapshot"] = Snapshot ? "true" : "false",
        ["storms"] = HasStorms ? "true" : "false",
        ["timeout"] = Text(Timeout.TotalSeconds),
        ["transactions"] = HasTransactions ? "true" : "false",
        ["watches"] = HasWatches ? "true" : "false",
        ["windows"] = HasWindows ? "true" : "false",
        ["zones"] = Zones?.ToString() ?? "none",
    };

    /// <summary>The ring and the kinds of request and of fault, in one line.</summary>
    public string Summarize() => string.Join(' ', Describe()
        .Where(option => option.Value is "true" || option is { Key: "nodes" or "members" or "faults" }
            or { Key: "conditions" or "refusals" or "zones", Value: not "none" })
        .Select(option => option.Value is "true" ? option.Key : $"{option.Key}={option.Value}"));

    private static string Text(IFormattable number) =>
        number.ToString(null, System.Globalization.CultureInfo.InvariantCulture);
}
