using KvHistory;
using KvHistory.Linearizability;
using KvHistory.Promises;
using KvSimulation.Invariants;
using KvSimulation.Plans;

namespace KvSimulation.Leases;

/// <summary>Runs a <see cref="LeasePlan"/>, reads every key at the end, and has the history checked.</summary>
internal sealed class LeaseRun
{
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(1);

    /// <summary>For the requests that are under way when the load ends, and for the last reads to be sent.</summary>
    private static readonly TimeSpan Settling = TimeSpan.FromSeconds(3);

    private static readonly string[] Settings = ["kv.cluster.enabled = off", .. DrawnSettings.ThreeCopies];

    private readonly SimulationWorld _world;
    private readonly LeasePlan _plan;
    private readonly History _history;
    private readonly Cluster _cluster;
    private readonly QuorumChecker _quorums;
    private readonly List<string> _objections = [];

    private LeaseRun(SimulationWorld world, LeasePlan plan, TextWriter? log)
    {
        (_world, _plan) = (world, plan);
        _history = new History { Seed = (long)plan.Seed };
        var options = new RunOptions { Seed = plan.Seed, Nodes = plan.Nodes, Set = plan.Set };
        _cluster = new Cluster(world, options, _history, log);
        _quorums = new QuorumChecker(_cluster.Ledger, new Quorums(configured: null), _cluster.Reached)
        {
            MayBeForwarded = true,
        };
        // Clocks that disagree, and a commit that a pause has made time out.
        _cluster.Errors.Add(2121, 2302);
    }

    /// <inheritdoc cref="SimulationRun.Of"/>
    public static RunResult Of(LeasePlan plan, TextWriter? log = null)
    {
        RunResult result;
        using (NoContext.Enter())
        using (var world = new SimulationWorld(plan.Seed))
            result = new LeaseRun(world, plan, log).RunToEnd();
        return result with { Objections = [.. result.Objections, .. UnexpectedErrors.Take()] };
    }

    private RunResult RunToEnd()
    {
        try
        {
            Start();
            Run();
        }
        catch (SimulationException e)
        {
            _objections.Add($"the run has no end: {e.Message}");
        }
        finally
        {
            DeadMeters.Dispose();
        }

        var objections = Judge(_history.Operations);
        return new RunResult(_history, _world.Digest, objections, [], [], _cluster.Reached, _world.Now, _world.Steps);
    }

    private List<string> Judge(IReadOnlyList<Operation> operations) =>
    [
        .. Deadlines.Objections(operations),
        .. LinearizabilityChecker.Check(operations).Select(verdict => verdict.Message),
        .. Expiry.Objections(operations),
        .. KnownReads.Objections(operations),
        .. VersionOrder.Objections(operations),
        // A value without a tag comes from a transaction's check.
        .. _quorums.OfReads(operations.Where(read => read.Value is null || read.Version is not null)),
        .. _quorums.OfRefusals(operations),
        .. new AttemptChecker(_cluster.Ledger, new Quorums(configured: null), _cluster.Reached).OfBallots(),
        .. _cluster.HealthWatch.Objections,
        .. _objections,
    ];

    private void Start()
    {
        var (least, most) = _world.Network.Conditions.Delay;
        var way = _plan.RoundTrip / 2;
        _world.Network.Conditions = new LinkConditions { Delay = (least + way, most + way) };
        var skews = _world.Random("clock errors");
        foreach (var machine in _cluster.Machines)
        {
            machine.Clock.Jump(skews.Between(-_plan.Skew, _plan.Skew));
            machine.Config = machine.Config with { Assignments = [.. Settings, .. _plan.Set] };
            machine.Start();
        }

        Wait(() => _cluster.AllUp, "the ring has not started");
        _world.RunFor(Interruption.Probes);
    }

    private void Run()
    {
        var bounds = new RingTimeBounds(_plan, _world.Options.Epoch + _world.Now);
        var client = new LeaseClient(_world, _cluster, _history, _plan, bounds);
        var stories = new LeaseStories(_world, _plan, client, bounds);
        var interrupter = new Interrupter(_world, _cluster, _history);
        foreach (var one in _plan.Interruptions)
            _world.After(one.At, () => interrupter.Begin(one));
        foreach (var (at, node) in _plan.Stories)
            _world.After(at, () => stories.Begin(node));
        _world.RunFor(_plan.Length + Settling);

        stories.ReadAll(RequireSuccess);
        foreach (var machine in _cluster.Machines)
            stories.SendInTime(machine.Number, RequireSuccess);
        _world.RunFor(Settling);
        Wait(() => client.IsIdle, "the last requests have not ended");
        _objections.AddRange(client.Holders.Objections);
        _cluster.Reached.Add("leases: rival delayed by a jump", client.Holders.Delays);
        _cluster.HealthWatch.AwaitHealthy();
    }

    private void RequireSuccess(Operation last)
    {
        if (!last.IsAcknowledged)
            _objections.Add($"{last.Key}: after all had healed, a request ended with {last}");
    }

    private void Wait(Func<bool> condition, string complaint)
    {
        if (!_world.RunUntil(condition, Patience))
            throw new SimulationException($"{complaint} within {Patience}, at {_world.Now}");
    }
}
