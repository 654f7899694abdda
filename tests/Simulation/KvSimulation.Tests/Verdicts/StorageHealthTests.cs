using KvHistory;
using KvMessages.Admin;
using KvNode.Health;
using KvSimulation.Faults;
using KvSimulation.Health;

namespace KvSimulation.Tests.Verdicts;

/// <summary>What an idle ring of three says of itself while something is wrong with its last node's disk.</summary>
public sealed class StorageHealthTests : IDisposable
{
    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan Moment = TimeSpan.FromMilliseconds(100);

    private readonly NoContext _context = NoContext.Enter();
    private readonly SimulationWorld _world = new(seed: 1);
    private readonly StringWriter _log = new();
    private readonly Cluster _cluster;
    private readonly FaultInjector _faults;

    public StorageHealthTests()
    {
        var (options, history) = (new RunOptions { Seed = 1, Set = ["kv.cluster.enabled = off"] }, new History());
        _cluster = new Cluster(_world, options, history, _log);
        _faults = new FaultInjector(_world, _cluster, history, members: null);
        foreach (var machine in _cluster.Machines)
            machine.Start();
        Assert.True(_world.RunUntil(() => _cluster.AllUp, Minute), "the ring has not started");
        _world.RunFor(TimeSpan.FromSeconds(3));
    }

    private Machine Healthy => _cluster.Machines[0];

    private Machine Sick => _cluster.Machines[2];

    public void Dispose()
    {
        _world.Dispose();
        _context.Dispose();
        _log.Dispose();
    }

    [SimulatedFact]
    public void An_idle_node_finds_out_that_its_disk_fails_and_recovers_by_itself() =>
        FindsOutAndRecovers(DiskTroubleKind.Fails);

    [SimulatedFact]
    public void An_idle_node_finds_out_that_its_disk_hangs_and_recovers_by_itself() =>
        FindsOutAndRecovers(DiskTroubleKind.Stalls);

    [SimulatedFact]
    public void A_restart_does_not_hide_a_disk_that_takes_no_writes()
    {
        Break(DiskTroubleKind.Full);
        _world.RunFor(DiskRecord.Notice);

        Sick.Kill(downFor: Moment);
        Assert.True(_world.RunUntil(() => Sick.IsUp, Minute), "the node does not start");
        _world.RunFor(Moment);

        Assert.Contains("cannot write", Sick.Node!.Status.Reason);
        Assert.NotNull(Inquire(Healthy).RefusalToStop(Healthy));
    }

    [SimulatedFact]
    public void Syncs_within_the_deadline_are_no_fault()
    {
        Sick.Hardware.Disk.SyncDelay = TimeSpan.FromMilliseconds(900);

        StaysReadyFor(Minute);

        Assert.Equal(RingVerdict.Healthy, Verdict().Status);
    }

    [SimulatedFact]
    public void Syncs_beyond_the_deadline_degrade_the_ring_and_leave_the_node_ready()
    {
        Sick.Hardware.Disk.SyncDelay = TimeSpan.FromSeconds(3);

        StaysReadyFor(Minute);

        Assert.Equal([$"slow-storage {Sick.Address}"], Verdict().Reasons.Select(TextOf));
    }

    [SimulatedFact]
    public void A_single_failed_commit_does_not_cost_readiness()
    {
        Break(DiskTroubleKind.Full);
        for (var end = _world.Now + Minute; !$"{_log}".Contains("the journal failed"); _world.RunFor(Moment))
            Assert.True(_world.Now < end, "no commit has failed");
        _faults.MendAll();

        StaysReadyFor(Minute);

        Assert.Equal(RingVerdict.Healthy, Verdict().Status);
    }

    [SimulatedFact]
    public void A_node_that_cannot_commit_may_stop_and_a_healthy_one_beside_it_may_not()
    {
        Assert.Null(Inquire(Healthy).RefusalToStop(Healthy));

        Break(DiskTroubleKind.Full);
        _world.RunFor(DiskRecord.Notice);

        Assert.All(_cluster.Machines.Select(Inquire), inquiry =>
        {
            Assert.Null(inquiry.RefusalToStop(Sick));
            Assert.Contains($"{Sick.Address} cannot write", inquiry.RefusalToStop(Healthy));
        });
    }

    private static string TextOf(HealthReason reason) => $"{reason.Code} {string.Join(' ', reason.Nodes)}";

    private void FindsOutAndRecovers(DiskTroubleKind trouble)
    {
        var status = Sick.Node!.Status;

        Break(trouble);

        Assert.True(_world.RunUntil(() => !status.IsReady, DiskRecord.Notice), "the node is still ready");
        Assert.False(_world.RunUntil(() => status.IsReady, Minute), "the node is ready on a broken disk");
        Assert.Equal(RingVerdict.Degraded, Verdict().Status);
        Assert.Contains($"cannot-write {Sick.Address}", Verdict().Reasons.Select(TextOf));

        _faults.MendAll();

        Assert.True(_world.RunUntil(() => status.IsReady, DiskRecord.Notice), $"still not ready: {status.Reason}");
        Assert.Equal(RingVerdict.Healthy, Verdict().Status);
    }

    private void Break(DiskTroubleKind trouble) => _faults.Plan(
        [new PlannedFault(-1, TimeSpan.Zero, TimeSpan.FromDays(1), new DiskTrouble(Sick.Number, trouble))]);

    private void StaysReadyFor(TimeSpan time)
    {
        var status = Sick.Node!.Status;
        Assert.False(_world.RunUntil(() => !status.IsReady, time), $"the node is not ready: {status.Reason}");
    }

    private HealthReport Verdict() => Inquire(Healthy).Report.Health!;

    private Inquiry Inquire(Machine through)
    {
        var call = Inquiry.Through(through);
        _world.Await(call, Minute);
        return Assert.IsType<Inquiry>(call.Result);
    }
}
