using KvMessages.Replica;

namespace KvSimulation.Tests.Members;

public sealed class ReturningNodeTests
{
    private const int Peers = 8;
    private const int HintsEach = 40;

    [SimulatedFact]
    public void A_returning_node_gets_all_its_hints_but_only_from_two_peers_at_a_time()
    {
        using var ring = new MeteredRing(Peers + 1);
        var keys = MeteredRing.Keys(2_000).Where(key => ring.ReplicasOf(key).Contains(Peers)).Take(Peers * HintsEach);
        ring.Machines[Peers].Kill(TimeSpan.FromHours(1));
        ring.World.RunFor(TimeSpan.FromSeconds(1));
        foreach (var (peer, own) in ring.Machines.Zip(keys.Chunk(HintsEach)))
            Array.ForEach(Array.ConvertAll(own, key => peer.Ask(Put(key))), reply => ring.Await<Written>(reply));
        ring.World.RunFor(TimeSpan.FromSeconds(1));
        var (sent, answered, refused, mostInFlight) = (0, 0, 0, 0);
        ring.World.Network.Sent = new MessageTally(new Tally(), Count).Sent;

        ring.Machines[Peers].Start();
        ring.Await(() => ring.Machines.All(machine => machine.HasNoHints), "hints are left");

        Assert.Equal(Peers * HintsEach, answered);
        Assert.InRange(mostInFlight, 1, 2 * HintsEach);

        void Count(object message)
        {
            sent += message is WriteReplica ? 1 : 0;
            answered += message is Journaled ? 1 : 0;
            // A node that is still starting refuses a batch, which is then sent again.
            refused += message is ReplicaFailed ? 1 : 0;
            mostInFlight = Math.Max(mostInFlight, sent - answered - refused);
        }
    }

    private static PutEntity Put(Key key) => new(key, Quorum.Majority(3), MeteredRing.Timeout, new byte[70], null);
}
