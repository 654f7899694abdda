using KvHistory;
using KvNode.Ring;

namespace KvSimulation.Tests.Support;

/// <summary>A running ring of two, with spare machines, that a test drives step by step.</summary>
internal sealed class ScriptedRing : IDisposable
{
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(1);

    private readonly IDisposable _context = NoContext.Enter();

    public ScriptedRing(params string[] settings)
    {
        Options = new()
        {
            Seed = 1,
            Nodes = 2,
            Members = new MemberOptions(DefaultFrom: null, From: 3, DefaultShare: 1, Fewest: 1),
            Set = ["kv.cluster.enabled = off", .. settings],
        };
        Cluster = new Cluster(World, Options, new History());
        this[0].Start();
        this[1].Start();
        Await(() => Cluster.AllUp, "the ring has not started");
    }

    public SimulationWorld World { get; } = new(1);

    public RunOptions Options { get; }

    public Cluster Cluster { get; }

    public Machine this[int number] => Cluster.Machines[number];

    public static RingState? RingOf(Machine machine) => machine.Node?.Replication.Ring.State;

    public static void Join(Machine machine, Machine member)
    {
        (machine.Config, machine.IsInUse) = (machine.Config with { Ring = [], Join = [member.Address] }, true);
        machine.Start();
    }

    public static void SwitchOff(Machine machine)
    {
        machine.Erase();
        machine.IsInUse = false;
    }

    public void Change(Machine member, KvNode.Membership.RingChange change, Func<RingState, bool> isDone)
    {
        member.Change(change);
        Await(() => isDone(RingOf(member)!), $"{change} is not done");
    }

    public void Await(Func<bool> condition, string complaint) =>
        Assert.True(World.RunUntil(condition, Patience), complaint);

    public void Dispose()
    {
        World.Dispose();
        _context.Dispose();
    }
}
