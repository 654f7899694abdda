namespace KvSimulation.Tests.Transactions;

/// <summary>Clients of all nodes add to one key, whose transactions would meet on the node that turns slow.</summary>
public sealed class SlowTargetTests
{
    private static readonly TimeSpan Period = TimeSpan.FromSeconds(3);
    private static readonly TransactionOperation Add = new(TransactionVerb.Add, Key.Of("hot/a")) { By = 1 };

    [SimulatedFact]
    public void A_distant_node_of_three_does_not_set_the_pace() =>
        OthersKeepTheirPace(nodes: 3, ring => Suffer(ring, Sickness.SlowBothWays));

    [SimulatedFact]
    public void A_node_of_five_that_is_slow_to_hear_does_not_set_the_pace() =>
        OthersKeepTheirPace(nodes: 5, ring => Suffer(ring, Sickness.SlowToHear));

    [SimulatedFact]
    public void A_slow_disk_does_not_set_the_pace() =>
        OthersKeepTheirPace(nodes: 3, ring => Suffer(ring, Sickness.SlowDisk));

    [SimulatedFact]
    public void A_hanging_disk_does_not_set_the_pace() =>
        OthersKeepTheirPace(nodes: 3, ring => FirstOwner(ring).Hardware.Disk.SyncDelay = TimeSpan.FromHours(1));

    private static void OthersKeepTheirPace(int nodes, Action<MeteredRing> slowDown)
    {
        using var ring = new MeteredRing(nodes);
        ring.Await<Committed>(Send(FirstOwner(ring)));
        var clients = ring.Machines.ToDictionary(machine => machine, Send);
        var healthy = CommitsOfOthers(ring, clients);

        slowDown(ring);
        CommitsOfOthers(ring, clients);
        CommitsOfOthers(ring, clients);

        var slowed = CommitsOfOthers(ring, clients);
        Assert.True(slowed > healthy / 2, $"{slowed} commits instead of {healthy}");
    }

    /// <summary>Each node's client sends one transaction after another, for a <see cref="Period"/>.</summary>
    private static int CommitsOfOthers(MeteredRing ring, Dictionary<Machine, Task<ClientReply>> clients)
    {
        var commits = 0;
        for (var end = ring.World.Now + Period; ring.World.Now < end;)
        {
            ring.World.RunFor(TimeSpan.FromMilliseconds(10));
            foreach (var machine in ring.Machines.Where(one => clients[one].IsCompleted))
            {
                if (machine != FirstOwner(ring) && clients[machine].Result is Committed)
                    commits++;
                clients[machine] = Send(machine);
            }
        }

        return commits;
    }

    private static Task<ClientReply> Send(Machine machine) =>
        machine.Ask(new TransactionRequest([Add], Quorum.Majority(3), MeteredRing.Timeout));

    private static Machine FirstOwner(MeteredRing ring) =>
        ring.Machines.Single(machine => machine.Address == ring.Ring.Replicas(Key.Of("hot"), from: 3)[0].Address);

    private static void Suffer(MeteredRing ring, Sickness sickness)
    {
        var sick = FirstOwner(ring);
        new SickNode(ring.World, sick, [.. ring.Machines.Where(machine => machine != sick)]).Suffer(sickness);
    }
}
