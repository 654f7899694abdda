using KvHistory;
using KvNode.Clustering;

namespace KvSimulation.Tests.Members;

/// <summary>The nodes find each other through the ring, and are one cluster whenever they can be.</summary>
public sealed class MembershipTests : IDisposable
{
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(1);

    private readonly IDisposable _context = NoContext.Enter();
    private readonly SimulationWorld _world = new(1);
    private readonly IReadOnlyList<Machine> _machines;

    public MembershipTests()
    {
        _machines = new Cluster(_world, new RunOptions { Seed = 1, Nodes = 3 }, new History()).Machines;
    }

    [SimulatedFact]
    public void The_nodes_of_a_ring_become_one_cluster()
    {
        Start(0, 1, 2);
        Become(3, 3, 3);
    }

    [SimulatedFact]
    public void A_node_that_crashed_is_a_member_again()
    {
        Start(0, 1, 2);
        Become(3, 3, 3);
        _machines[2].Kill(TimeSpan.FromSeconds(10));
        Become(2, 2);
        Assert.True(_world.RunUntil(() => _machines[2].IsUp, Patience));
        Become(3, 3, 3);
    }

    [SimulatedFact]
    public void A_node_serves_before_there_is_a_cluster_and_forms_one_alone()
    {
        Start(0);
        Assert.Null(MembersSeenBy(0));
        Become(1);
    }

    [SimulatedFact]
    public void Nodes_that_were_cut_off_are_one_cluster_again()
    {
        Start(0, 1, 2);
        Become(3, 3, 3);
        CutOff(0);
        Become(1, 2, 2);
        _world.Network.HealAll();
        Become(3, 3, 3);
    }

    /// <summary>The weaker one's members join anew, and their processes go on.</summary>
    [SimulatedFact]
    public void Two_clusters_that_meet_become_one()
    {
        CutOff(0);
        Start(0, 1, 2);
        Become(1, 2, 2);
        var nodes = _machines.Select(machine => machine.Node).ToList();
        _world.Network.HealAll();
        Become(3, 3, 3);
        Assert.Equal(nodes, _machines.Select(machine => machine.Node));
    }

    public void Dispose()
    {
        _world.Dispose();
        _context.Dispose();
    }

    private void Start(params int[] numbers)
    {
        foreach (var number in numbers)
            _machines[number].Start();
        Assert.True(_world.RunUntil(() => numbers.All(number => _machines[number].IsUp), Patience), "not all serve");
    }

    private void CutOff(int number)
    {
        foreach (var other in _machines.Where(machine => machine.Number != number))
            _world.Network.Partition(_machines[number].Hardware, other.Hardware);
    }

    /// <param name="members">How many members each node is to reach, in the order of the nodes.</param>
    private void Become(params int[] members)
    {
        var end = _world.Now + Patience;
        int?[] seen;
        do
        {
            _world.RunFor(TimeSpan.FromSeconds(1));
            seen = [.. Enumerable.Range(0, members.Length).Select(MembersSeenBy)];
        }
        while (!seen.SequenceEqual(members.Select(count => (int?)count)) && _world.Now < end);
        Assert.Equal(members.Select(count => (int?)count), seen);
    }

    /// <summary>Null: the node has no place in a cluster yet.</summary>
    private int? MembersSeenBy(int number)
    {
        var machine = _machines[number];
        var keeper = machine.Node!.System.ActorSelection($"/user/{ClusterJoiner.Name}");
        var view = machine.Hardware.Process.Run(
            () => keeper.Ask<ClusterView>(new ClusterView.Get(), Timeout.InfiniteTimeSpan), Patience);
        return view is { Missing: null, Cluster.State: var state }
            ? state.Members.Except(state.Unreachable).Count
            : null;
    }
}
