using KvHistory;
using KvNode.Membership;
using KvNode.Ring;
using KvSimulation.Faults;
using static KvSimulation.Tests.Support.ScriptedRing;

namespace KvSimulation.Tests.Members;

/// <summary>
/// What a long run has found. A node whose join was cancelled knows only one member, and misses that member's leave.
/// An earlier node at that member's address had been declared dead.
/// </summary>
public sealed class CancelledJoinTests : IDisposable
{
    private readonly ScriptedRing _ring = new();

    private Machine Heir => _ring[0];

    private Machine Leaver => _ring[1];

    private Machine Outsider => _ring[2];

    [SimulatedFact]
    public void It_learns_the_ring_from_the_member_that_has_left()
    {
        MissTheLeave();
        Outsider.Hardware.Resume();

        _ring.Await(() => RingOf(Outsider)?.Version == RingOf(Heir)?.Version, "the outsider has an old ring");
    }

    [SimulatedFact]
    public void If_that_member_is_gone_the_operator_switches_both_off()
    {
        MissTheLeave();
        Leaver.Kill(TimeSpan.Zero);
        Outsider.Hardware.Resume();
        new RingOperator(_ring.World, _ring.Cluster, _ring.Options, new History()).Poll();

        _ring.Await(() => _ring.Cluster.InUse.SequenceEqual([Heir]), "a machine outside the ring is in use");
    }

    public void Dispose() => _ring.Dispose();

    private void MissTheLeave()
    {
        SwitchOff(Leaver);
        _ring.Change(Heir, new DeclareDead(Leaver.Address), ring => ring.Find(Leaver.Address) is null);
        Replace(Heir, by: Leaver);
        SwitchOff(Heir);

        // The move waits for a node that never comes, so the join can still be cancelled.
        var absent = _ring[3].Address;
        _ring.Change(Leaver, new TakeIn(absent), ring => ring.Find(absent) is not null);
        Join(Outsider, Leaver);
        _ring.Await(() => RingOf(Leaver)!.Find(Outsider.Address) is not null, "the outsider is unknown");
        Leaver.Change(new CancelMove());
        _ring.Await(() => RingOf(Outsider)?.Find(Outsider.Address)?.IsWanted == false, "the join is not cancelled");

        Outsider.Hardware.Pause();
        Replace(Leaver, by: Heir);
    }

    private void Replace(Machine member, Machine by)
    {
        Join(by, member);
        _ring.Await(() => RingOf(member)!.Find(by.Address)?.Status == RingStatus.Up, "the join has not ended");
        _ring.Change(member, new TakeOut(member.Address), ring => ring.Find(member.Address) is null);
    }
}
