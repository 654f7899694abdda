using KvHistory;
using KvHistory.Promises;
using KvSimulation.Backups;
using KvSimulation.Clients;
using KvSimulation.Faults;
using KvSimulation.Health;
using KvSimulation.Invariants;
using KvSimulation.Plans;
using KvSimulation.Transactions;

namespace KvSimulation.Running;

/// <summary>
/// Runs a plan: the cluster starts, clients and faults do their part, all heals, every key is read through every node,
/// and what the replicas hold is looked at. Each key of conditional writes gets one more, with a zone down if the ring
/// must survive that. Then the checkers judge.
/// </summary>
internal sealed class SimulationRun
{
    /// <summary>For the healing of a cluster, and for the last reads.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(5);

    /// <summary>So that peers which were cut off are heard of again.</summary>
    private static readonly TimeSpan Settling = TimeSpan.FromSeconds(5);

    /// <summary>Requests that wait for a step begin within this time of it. Those of one race stay together.</summary>
    private static readonly TimeSpan Spread = TimeSpan.FromMilliseconds(25);

    private readonly Plan _plan;
    private readonly SimulationWorld _world;
    private readonly History _history;
    private readonly Cluster _cluster;
    private readonly DiskInspector _disks;
    private readonly Client[] _clients;
    private readonly Watchers _watchers;
    private readonly KnownTags _tags = new();
    private readonly Tally _reached;
    private readonly IdleTraffic _idle;
    private readonly ZoneDrill _drill;

    /// <summary>Null = the members are fixed.</summary>
    private readonly RingOperator? _operator;
    private readonly SelfHealing? _healing;

    private SimulationRun(Plan plan, SimulationWorld world, TextWriter? log)
    {
        _plan = plan;
        _world = world;
        _history = new History { Seed = (long)plan.Options.Seed, Options = plan.Options.Describe() };
        _cluster = new Cluster(world, plan.Options, _history, log);
        _disks = new DiskInspector(world, _cluster);
        _reached = _cluster.Reached;
        _operator = plan.Options.Members is null ? null : new RingOperator(world, _cluster, plan.Options, _history);
        _healing = _operator is null ? null : new SelfHealing(world, _cluster, _disks, _operator.Playbook)
        {
            CollectsTombstones = !plan.Options.KeepsTombstones,
        };
        _idle = new IdleTraffic(world, _cluster, plan.Options);
        _drill = new ZoneDrill(world, _cluster, _history);
        var messages = new MessageTally(_reached, _idle.Sent, _cluster.Progress.Sent);
        RarePathTally.Begin(_cluster);
        world.Network.Sent = messages.Sent;
        _cluster.Answered = messages.Answered;
        _watchers = new Watchers(world);
        _clients = [.. Enumerable.Range(0, plan.Options.AllClients).Select(_ => NewClient(skips: IsSlow))];
    }

    /// <summary>A run that cannot come to an end is an objection, too, as is an unexpected error in a node.</summary>
    /// <param name="log">Gets what the nodes log; null = it is not kept.</param>
    public static RunResult Of(Plan plan, TextWriter? log = null)
    {
        var result = InNewWorld(plan, log);
        return result with { Objections = [.. result.Objections, .. UnexpectedErrors.Take()] };
    }

    private static RunResult InNewWorld(Plan plan, TextWriter? log)
    {
        // Also for what happens between two runs of the world, as when a paused node goes on.
        using var context = NoContext.Enter();
        using var world = new SimulationWorld(plan.Options.Seed);
        var run = new SimulationRun(plan, world, log);
        try
        {
            return run.Run();
        }
        catch (SimulationException e)
        {
            return run.ResultOf([$"the run has no end: {e.Message}"], []);
        }
        finally
        {
            RarePathTally.End();
            DeadMeters.Dispose();
        }
    }

    private RunResult Run()
    {
        var injector = new FaultInjector(_world, _cluster, _history, _operator);
        injector.Refresh();
        new RingStart(_world, _cluster, _plan, _history, _operator).Run(_disks);
        _operator?.Poll();
        injector.Plan(_plan.Faults);
        _cluster.Refusals.Begin();
        PlanRequests();
        _disks.Begin(_plan.Options.Length);
        _cluster.Health.JudgeEnds();
        _cluster.HealthWatch.Begin();
        if (_plan.Options.AuditsVerdict)
            new VerdictAudit(_world, _cluster, _plan, _history).Begin();
        new RingTimeAudit(_world, _cluster, _plan).Begin();
        var loadBegan = _world.Now;
        _world.RunFor(_plan.Options.Length);
        Wait(() => _clients.All(client => client.IsIdle), "the clients have not come to an end");

        _reached.Add("tombstone dropped under load", _disks.DroppedTombstones());
        AuditLastingFaults(loadBegan);
        _watchers.CatchUp();
        Heal(injector);
        var inspector = new ReplicaInspector(_world, _cluster);
        inspector.AwaitPromises(Keys);
        // Else one could arrive at some of the replicas while they are compared.
        Wait(() => _cluster.Machines.All(machine => machine.HasNoHints), "hints are not delivered");
        _cluster.HealthWatch.AwaitHealthy();
        _history.Add(new Event(_world.Ticks, "all has healed"));
        // Before the last reads, whose repairs would report missed changes once more.
        _watchers.Await();
        _idle.Await();
        var last = new LastRequests(_plan.Options, _cluster.Members.Count());
        SettleIntents(last);
        Perform(last.Reads(Keys), "the last reads");
        _disks.PollAll();
        var replicas = inspector.Read(Keys);
        var indexes = new IndexChecker(_world, _cluster).Objections();
        Finish(last);
        FinishTransactions();
        _idle.Await();
        var answers = _cluster.Answers;
        return ResultOf(
            [
                .. new RunVerdict(_world, _cluster, _plan.Options, _history, _operator?.Fleet)
                    .Objections(replicas, _disks.Snapshots, OwnersOf),
                .. indexes, .. answers.Objections, .. answers.AtRest(_cluster.Machines),
            ],
            replicas);
    }

    private void Heal(FaultInjector injector)
    {
        injector.MendAll();
        _operator?.Playbook.Runner.Clear();
        Wait(() => _cluster.AllUp, "the cluster has not healed");
        _world.RunFor((_healing is null ? Settling : Settling / 2) + _cluster.Clocks.MostAhead);
        _healing?.AwaitMoves();
        if (_plan.Options.HasTransactions)
            new TransactionRemains(_world, _cluster, _plan.Options, OwnersOf).Await();
        _healing?.AwaitCopies();
    }

    private void AuditLastingFaults(TimeSpan loadBegan)
    {
        if (!_plan.Faults.Any(LastingPlanner.IsLasting))
            return;
        // They leave once they have, and their polls would be most of the work.
        _watchers.CatchUp();
        var trial = new StopTrial(_world, _cluster, _plan, _history, writes => Perform(writes, "the trial's writes"));
        new LastingAudit(_world, _cluster, _plan, trial).Run(loadBegan);
    }

    private void Finish(LastRequests last)
    {
        // Listings may give a smaller "from" than the ring has copies.
        var copies = _operator?.Playbook.Copies.Wanted ?? _plan.Options.Copies;
        var isDrill = copies == _plan.Options.Copies && _drill.TryBegin(copies);
        if (isDrill)
            Perform(last.ReadsAndListing(Keys), "the reads without a zone");
        _watchers.CatchUp();
        _watchers.Await();
        Perform(last.Writes(Keys.Intersect(ConditionPlanner.Keys)), "the last conditional writes");
        if (!isDrill)
            return;
        _drill.End();
        AwaitRecovery();
        // Over slow links a node may serve before it has reached its peers, and the last transactions have no excuse.
        _world.RunFor(_cluster.Latencies.Recovery);
    }

    /// <summary>A read removes an aborted intent in the background, which must be over before replicas are compared.
    /// </summary>
    private void SettleIntents(LastRequests last)
    {
        if (!_plan.Options.HasTransactions)
            return;
        Perform(last.Reads(Keys.Where(TransactionKeys.Contains)), "the reads past intents");
        _idle.Await();
    }

    private void FinishTransactions()
    {
        if (Keys.Where(TransactionKeys.Contains).GroupBy(TransactionKeys.PrefixOf).LastOrDefault() is not { } keys)
            return;
        new LastTransactions(_world, _cluster, _plan.Options, _history, last => Perform(last, "the last transactions"))
            .Run([.. keys], copies: OwnersOf(keys.First()).Count);
        AwaitRecovery();
    }

    private void AwaitRecovery() =>
        Wait(() => _cluster.AllUp && _cluster.InUse.All(machine => machine.HasNoHints), "the drill has not ended");

    private void PlanRequests()
    {
        var isHeld = PlannedBatch.Gather([.. _plan.Requests]).ToLookup(request => request.AwaitsStep is not null);
        for (var client = 0; client < _clients.Length; client++)
            _clients[client].Plan(isHeld[false].Where(request => request.Client == client));
        _watchers.Plan(_plan.Requests.OfType<PlannedWatch>(), NewWatcher);
        foreach (var request in isHeld[true].Where(request => request.At + Spread < _plan.Options.Length))
            _world.After(request.At, () => Hold(request));
    }

    private void Hold(PlannedRequest request) =>
        _cluster.Cues.Await(request.AwaitsStep!, _plan.Options.Length - Spread - request.At, _ =>
        {
            _world.After(new TimeSpan(request.At.Ticks % Spread.Ticks), () => _clients[request.Client].Take(request));
            return true;
        });

    private RunResult ResultOf(IReadOnlyList<string> objections, IReadOnlyList<ReplicaSnapshot> replicas)
    {
        _disks.Count(_reached);
        ClosingCounts.Add(_cluster, _plan.Options, _history);
        objections =
        [
            .. _operator?.Fleet.Objections ?? [], .. objections, .. _idle.Objections, .. _cluster.Progress.Judge(),
            .. _cluster.WatchProgress.Objections, .. _drill.Objections, .. _cluster.HealthWatch.Objections,
        ];
        return new RunResult(
            _history, _world.Digest, objections, replicas, _disks.Snapshots, _reached, _world.Now, _world.Steps);
    }

    private IReadOnlyList<int> OwnersOf(string key) =>
        _healing?.OwnersOf(key) ?? _cluster.ReplicasOf(key, _plan.Options.Copies);

    private bool IsSlow => _plan.Options.Latencies.IsSlow;

    private IReadOnlyList<string> Keys => _plan.Keys;

    private void Perform(IEnumerable<PlannedRequest> requests, string name)
    {
        var clients = new List<Client>();
        // On slow hardware, one key after the other would take minutes.
        foreach (var share in requests.GroupBy(request => IsSlow && request is PlannedOperation one ? one.Key : ""))
        {
            clients.Add(NewClient(skips: false));
            foreach (var request in share)
                clients[^1].Take(request);
        }

        Wait(() => clients.TrueForAll(client => client.IsIdle), $"{name} have not come to an end");
    }

    private Client NewClient(bool skips) =>
        new(_world, _cluster, _history, _tags) { Skips = skips, Ended = _cluster.Progress.Observe };

    private IWatcher NewWatcher(PlannedWatch first) => first.Backup is null
        ? new Watcher(_world, _cluster, _history, first)
        : new Follower(_world, _cluster, _history, first, Keys);

    private void Wait(Func<bool> condition, string complaint)
    {
        if (!_world.RunUntil(condition, Patience))
            throw new SimulationException($"{complaint} within {Patience}, at {_world.Now}");
    }
}
