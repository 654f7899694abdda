using KvNode.Membership;
using static KvSimulation.Tests.Support.ScriptedRing;

namespace KvSimulation.Tests.Members;

/// <summary>One of two members restarts while the other is down, and the members change.</summary>
public sealed class LoneMemberTests : IDisposable
{
    // A whole move fits between two probes.
    private readonly ScriptedRing _ring = new("kv.peers.probe-interval = 400ms", "kv.repair.look-interval = 80ms");

    private Machine Survivor => _ring[0];

    [SimulatedFact]
    public void The_answer_of_a_joining_node_does_not_vouch_for_its_clock()
    {
        SwitchOff(_ring[1]);
        Join(_ring[2], Survivor);
        _ring.Await(() => _ring[2].IsUp && RingOf(Survivor)!.Find(_ring[2].Address) is not null, "nobody joins");

        Restart();
        var (clock, until) = (Survivor.Node!.Replication.Clock, _ring.World.Now + TimeSpan.FromSeconds(10));
        _ring.Await(() => _ring.World.Now > until, "time stands still");

        Assert.True(clock.IsApart);
    }

    [SimulatedFact]
    public void Its_versions_are_final_before_it_is_a_quorum_by_itself()
    {
        SwitchOff(_ring[1]);
        Restart();
        Assert.True(Survivor.Node!.Replication.Clock.IsApart);

        _ring.Change(Survivor, new DeclareDead(_ring[1].Address), ring => ring.Members.Length == 1);

        Assert.False(Survivor.Node.Replication.Clock.IsApart);
    }

    public void Dispose() => _ring.Dispose();

    private void Restart()
    {
        var former = Survivor.Node;
        Survivor.Kill(TimeSpan.Zero);
        _ring.Await(() => Survivor.IsUp && Survivor.Node != former, "the survivor has not restarted");
    }
}
