using KvHistory;
using KvNode.Health;
using KvSimulation.Health;

namespace KvSimulation.Tests.Verdicts;

/// <summary>What an idle ring of three says after its last node has been away.</summary>
public sealed class FlappingTests : IDisposable
{
    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan Away = TimeSpan.FromSeconds(6);
    private static readonly TimeSpan Back = TimeSpan.FromSeconds(2);

    private readonly NoContext _context = NoContext.Enter();
    private readonly SimulationWorld _world = new(seed: 1);
    private readonly Cluster _cluster;

    public FlappingTests()
    {
        var options = new RunOptions { Seed = 1, Set = ["kv.cluster.enabled = off"] };
        _cluster = new Cluster(_world, options, new History(), TextWriter.Null);
        foreach (var machine in _cluster.Machines)
            machine.Start();
        Assert.True(_world.RunUntil(() => _cluster.AllUp, Minute), "the ring has not started");
        _world.RunFor(TimeSpan.FromSeconds(3));
    }

    private Machine Steady => _cluster.Machines[0];

    private Machine Unsteady => _cluster.Machines[2];

    public void Dispose()
    {
        _world.Dispose();
        _context.Dispose();
    }

    [SimulatedFact]
    public void No_node_relies_on_one_that_was_paused_twice_until_it_has_stayed()
    {
        Pause();
        Pause();

        Assert.All(_cluster.Machines.Select(Inquire), inquiry =>
        {
            Assert.Null(inquiry.RefusalToStop(Unsteady));
            Assert.Contains($"{Unsteady.Address} keeps coming and going", inquiry.RefusalToStop(Steady));
            var reason = Assert.Single(inquiry.Report.Health!.Reasons);
            Assert.InRange(inquiry.Report.Time - Assert.NotNull(reason.Since), 13_000, 19_000);
        });
        Assert.All(_cluster.Machines, machine =>
            Assert.Equal(HealthLevel.Degraded, LocalVerdict.Of(machine.Node!.Replication).Level));

        _world.RunFor(OutcomeWindow.Length + Back);

        Assert.Null(Inquire(Steady).RefusalToStop(Steady));
    }

    [SimulatedFact]
    public void A_rolling_restart_never_waits()
    {
        foreach (var machine in _cluster.Machines)
        {
            Assert.Null(Inquire(machine).RefusalToStop(machine));
            machine.Stop(Away);
            Assert.True(_world.RunUntil(() => !machine.IsUp, Minute), "the node does not stop");
            Assert.True(_world.RunUntil(() => machine.IsUp, Minute), "the node does not start");
            _world.RunFor(Back);
        }

        Assert.Empty(Inquire(Steady).Report.Health!.Reasons);
    }

    private void Pause()
    {
        Unsteady.Hardware.Pause();
        _world.RunFor(Away);
        Unsteady.Hardware.Resume();
        _world.RunFor(Back);
    }

    private Inquiry Inquire(Machine through)
    {
        var call = Inquiry.Through(through);
        _world.Await(call, Minute);
        return Assert.IsType<Inquiry>(call.Result);
    }
}
