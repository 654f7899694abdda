using KvHistory;
using KvHistory.Transactions;
using KvNode.Requests;
using KvSimulation.Clients;
using KvSimulation.Faults;
using KvSimulation.Health;
using KvSimulation.Invariants;
using KvSimulation.Plans;
using KvSimulation.Storage;
using KvSimulation.Transactions;

namespace KvSimulation.Running;

/// <summary>The machines of a run, and how clients reach them.</summary>
internal sealed class Cluster : IService
{
    private static readonly TimeSpan ShortestWay = TimeSpan.FromMicroseconds(50);
    private static readonly TimeSpan LongestWay = TimeSpan.FromMilliseconds(1);

    private readonly SimulationWorld _world;
    private readonly SimulationRandom _ways;
    private readonly RunOptions _options;
    private readonly ReplyTally _replies;

    public Cluster(SimulationWorld world, RunOptions options, History history, TextWriter? log = null)
    {
        _world = world;
        _options = options;
        _replies = new ReplyTally(this, options);
        _ways = world.Random("clients' ways");
        Cues = new Cues(world);
        Ledger = new RingLedger(() => world.Ticks);
        Tails = new JournalTails(world, Reached);
        Answers = new AnswerChecker(world, options.Latencies.Sync);
        string[] addresses = [.. Enumerable.Range(0, options.Machines).Select(RunOptions.AddressOf)];
        var ring = addresses[..options.Nodes];
        Founded = HashRing.Of(ring);
        Memory = new ClientMemory(this);
        Refusals = new Refusals(world, this, options);
        var config = new NodeConfig(ring, [.. options.Drawn, .. options.Set]) { ShortagesOf = Refusals.Of };
        HasBufferedTables = config.IsBuffered;
        Machines =
        [
            .. addresses.Select((address, number) => new Machine(
                world, number, address, config, what => history.Add(new Event(world.Ticks, what)),
                hardware => new NodeLoggers(hardware, Errors, log))),
        ];
        foreach (var machine in Machines)
            Instrument(machine);
        foreach (var spare in Machines.Skip(options.Nodes))
            spare.IsInUse = false;
        foreach (var machine in Machines.Skip(options.Zones?.Unzoned ?? 0))
            machine.Zone = options.Zones?.ZoneOf(machine.Number);
        Rings = new StoredRings(Machines);
        Zones = new ConfiguredZones(Machines, Rings);
        Strays = new Strays(world, Rings);
        Clocks = new ClockErrors(world, Machines, Rings, options.Latencies.Round);
        Health = new NodeHealth(world, this, options);
        Expiry = new ExpiryOracle(world, Clocks, Health);
        HealthWatch = new HealthWatch(world, this);
        Progress = new RequestProgress(this, options);
        WatchProgress = new WatchProgress(world, this, options);
    }

    public IReadOnlyList<Machine> Machines { get; }

    public IEnumerable<Machine> InUse => Machines.Where(machine => machine.IsInUse);

    /// <summary>The nodes that are up, and take themselves for members.</summary>
    public IEnumerable<Machine> Members =>
        InRing.Where(machine => machine.Node!.Replication.Ring.Members.Any(node => node.Address == machine.Address));

    /// <summary>The nodes that are up, but for strays and those that wait alone to be taken in.</summary>
    public IEnumerable<Machine> InRing => Machines.Where(machine => machine.Node is { } node
        && !Strays.Contains(machine) && !(machine.Config.IsAlone && node.Replication.Ring.State!.Nodes.Length == 1));

    public StoredRings Rings { get; }

    /// <summary>The placement that the load begins with.</summary>
    public HashRing Founded { get; set; }

    /// <summary>The version that all keys begin with; null unless the ring was founded from a snapshot.</summary>
    public ulong? Loaded { get; set; }

    public ConfiguredZones Zones { get; }

    public Strays Strays { get; }

    public ClockErrors Clocks { get; }

    public ExpiryOracle Expiry { get; }

    public NodeHealth Health { get; }

    public Refusals Refusals { get; }

    public ClientMemory Memory { get; }

    public HealthWatch HealthWatch { get; }

    public RequestProgress Progress { get; }

    public WatchProgress WatchProgress { get; }

    public Latencies Latencies => _options.Latencies;

    public Tally Reached { get; } = new();

    public Cues Cues { get; }

    public RingLedger Ledger { get; }

    public JournalTails Tails { get; }

    public ExpectedErrors Errors { get; } = new();

    /// <inheritdoc cref="NodeConfig.IsBuffered"/>
    public bool HasBufferedTables { get; }

    /// <summary>Sees every request that reaches a node.</summary>
    public AnswerChecker Answers { get; }

    /// <summary>Gets every answer that a node has given.</summary>
    public Action<ClientReply>? Answered { get; set; }

    public bool AllUp => Machines.All(machine => machine.IsUp || !machine.IsInUse);

    public Machine MachineAt(string address) => Machines.First(machine => machine.Address == address);

    /// <summary>The entries that the machine's node has committed, whether or not it has synced them yet.</summary>
    public IReadOnlyCollection<Entry> CommittedOn(Machine machine) =>
        DurableEntries.Of(machine.Hardware.Disk, withUnsynced: _options.HasAsyncDurability);

    /// <summary>The nodes that a key belongs to.</summary>
    /// <param name="ring">Null = the first one.</param>
    public IReadOnlyList<int> ReplicasOf(string key, int copies, HashRing? ring = null)
    {
        var replicas = (ring ?? Founded).Owners(KeyNames.Parse(key).Partition, copies).AsSpan().ToArray();
        return [.. replicas.Select(replica => MachineAt(replica.Address).Number).Order()];
    }

    public void Ask(IReadOnlyList<Call> calls, Action<Call, Answer> answer)
    {
        if (Choose(calls[0].Planned, calls[0].Planned.UsesDefaults) is not { } machine)
        {
            // As long as a client waits for a connection before it gives up.
            foreach (var call in calls)
                _world.After(LongestWay, () => answer(call, Answer.NobodyThere));
            return;
        }

        new OpenCalls(_world, this, _replies, machine, calls).Begin(answer);
    }

    /// <summary>Whether the ring has shrunk below the <c>from</c> that clients give.</summary>
    public bool HasTooFewCopies(Replication node) => node.Settings.ReplicasIn(node.Ring) < _options.Members?.From;

    public void Read(PlannedRange range, Action<RangeRead?> done)
    {
        if ((range.IsCluster && !_options.RangesSeeWrites) || Choose(range, usesDefaults: true) is not { } machine)
        {
            _world.After(LongestWay, () => done(null));
            return;
        }

        var (start, clocks) = (_world.Now, Expiry.ObserveReads(machine));
        var open = new OpenRange(_world, machine, range, Way, (outcome, items) => done(new RangeRead
        {
            Client = range.Client,
            Node = machine.Number,
            IsCluster = range.IsCluster,
            FirstKey = range.FirstKey,
            EndKey = range.EndKey,
            Limit = range.Limit,
            Delimiter = range.Delimiter,
            Outcome = outcome,
            Start = start.Ticks,
            End = _world.Ticks,
            Clocks = clocks(start),
            Items = items,
        }))
        {
            Ended = (outcome, refusal) => Progress.Observe(range, machine, start, outcome, refusal),
            Ledger = Ledger.Pages,
            Hold = new StalledScan(_world, this, range).Hold,
        };
        Reached.Add("listing of folders", range.Delimiter is null ? 0 : 1);
        // Every third is an export.
        open.Begin(after => Api.Scan(range, waitsForAll: range.IsCluster && range.Number % 3 == 0, after: after));
    }

    public void Transact(PlannedTransaction planned, IReadOnlyList<KeyPart> parts, Action<RecordedCall?> done) =>
        new OpenTransaction(_world, this, _options, planned, parts).Begin(done);

    public void Save(PlannedSave planned, Action<IReadOnlyList<HistoryEntry>> done) =>
        new OpenSave(_world, this, planned, done).Begin();

    private void Instrument(Machine machine)
    {
        var keepsOwners = _options is { Members: null, Zones: null };
        machine.Hardware.Attach(new ReplicaChecker(machine, Ledger, Reached)
        {
            KeepsPromises = keepsOwners,
            HasCollisions = _options.Snapshot,
        });
        machine.Hardware.Attach(new ReplicaDelays(machine.Hardware, Reached));
        if (HasBufferedTables)
            machine.Hardware.Attach(new SimulatedDatabase(machine, Reached));
        if (_options.HasAsyncDurability)
            Tails.Follow(machine);
        machine.Hardware.Attach(Cues);
        machine.Hardware.Disk.Journal.GroupEnded += () => Cues.Announce(CodeSteps.Commit, machine.Hardware);
    }

    /// <summary>Every tenth client knows nothing of joins and leaves. HTTP refuses more replicas than nodes.</summary>
    public Machine? Choose(PlannedRequest request, bool usesDefaults)
    {
        if (_options.Members is null)
            return FirstUp(request.Node);
        var isCareless = request.Number % 10 == 0 && (request.Client < _options.AllClients || request is PlannedWatch);
        var isQuorum = request is PlannedOperation { Quorum.IsMajority: true } or PlannedRange { IsCluster: true }
            or PlannedWatch or PlannedTransaction or PlannedSave;
        var fitting = (isCareless ? InRing : Members).Concat(Strays.Accountable(isQuorum))
            .Where(machine => usesDefaults || machine.Node!.Replication.Ring.Members.Length >= _options.Copies)
            .ToList();
        return fitting.Count > 0 ? fitting[request.Node % fitting.Count] : null;
    }

    private Machine? FirstUp(int from) => Enumerable.Range(from, Machines.Count)
        .Select(number => Machines[number % Machines.Count]).FirstOrDefault(machine => machine.IsUp);

    /// <summary>Draws how long a message takes between a client and a node.</summary>
    public TimeSpan Way() => _ways.Between(ShortestWay, LongestWay);
}
