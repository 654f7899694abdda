using Simulator;
using KvHistory;
using KvNode.Membership;
using KvNode.Ring;
using KvSimulation.Faults;
using KvSimulation.Plans;
using KvSimulation.Running;

namespace KvSimulation.Tests;

/// <summary>
/// What a long run has found. A node whose join was cancelled knows only one member, and misses that member's leave.
/// An earlier node at that member's address had been declared dead.
/// </summary>
public sealed class CancelledJoinTests : IDisposable
{
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(1);

    private static readonly RunOptions Options = new()
    {
        Seed = 1,
        Nodes = 2,
        Members = new MemberOptions(DefaultFrom: null, From: 3, DefaultShare: 1, Fewest: 1),
        Set = ["kv.cluster.enabled = off"],
    };

    private readonly IDisposable _context = NoContext.Enter();
    private readonly SimulationWorld _world = new(1);
    private readonly Cluster _cluster;

    public CancelledJoinTests() => _cluster = new Cluster(_world, Options, new History());

    private Machine Heir => _cluster.Machines[0];

    private Machine Leaver => _cluster.Machines[1];

    private Machine Outsider => _cluster.Machines[2];

    [SimulatedFact]
    public void It_learns_the_ring_from_the_member_that_has_left()
    {
        MissTheLeave();
        Outsider.Hardware.Resume();

        Await(() => RingOf(Outsider)?.Version == RingOf(Heir)?.Version, "the outsider has an old ring");
    }

    [SimulatedFact]
    public void If_that_member_is_gone_the_operator_switches_both_off()
    {
        MissTheLeave();
        Leaver.Kill(TimeSpan.Zero);
        Outsider.Hardware.Resume();
        new RingOperator(_world, _cluster, Options, new History()).Look();

        Await(() => _cluster.InUse.SequenceEqual([Heir]), "a machine outside the ring is in use");
    }

    public void Dispose()
    {
        _world.Dispose();
        _context.Dispose();
    }

    private void MissTheLeave()
    {
        Heir.Start();
        Leaver.Start();
        Await(() => _cluster.AllUp, "the ring has not started");
        SwitchOff(Leaver);
        Change(Heir, new DeclareDead(Leaver.Address), ring => ring.Find(Leaver.Address) is null);
        Replace(Heir, by: Leaver);
        SwitchOff(Heir);

        // The move waits for a node that never comes, so the join can still be cancelled.
        var absent = _cluster.Machines[3].Address;
        Change(Leaver, new TakeIn(absent), ring => ring.Find(absent) is not null);
        Join(Outsider, Leaver);
        Await(() => RingOf(Leaver)!.Find(Outsider.Address) is not null, "the outsider is unknown");
        Leaver.Change(new CancelMove());
        Await(() => RingOf(Outsider)?.Find(Outsider.Address)?.IsWanted == false, "the join is not cancelled");

        Outsider.Hardware.Pause();
        Replace(Leaver, by: Heir);
    }

    private void Replace(Machine member, Machine by)
    {
        Join(by, member);
        Await(() => RingOf(member)!.Find(by.Address)?.Status == RingStatus.Up, "the join has not ended");
        Change(member, new TakeOut(member.Address), ring => ring.Find(member.Address) is null);
    }

    private void Change(Machine member, KvNode.Membership.RingChange change, Func<RingState, bool> isDone)
    {
        member.Change(change);
        Await(() => isDone(RingOf(member)!), $"{change} is not done");
    }

    private static void Join(Machine machine, Machine member)
    {
        (machine.Config, machine.IsInUse) = (machine.Config with { Ring = [], Join = [member.Address] }, true);
        machine.Start();
    }

    private static void SwitchOff(Machine machine)
    {
        machine.Erase();
        machine.IsInUse = false;
    }

    private static RingState? RingOf(Machine machine) => machine.Node?.Replication.Ring.State;

    private void Await(Func<bool> condition, string complaint) =>
        Assert.True(_world.RunUntil(condition, Patience), complaint);
}
