using KvMessages;
using KvNode.Peers;
using KvNode.Requests;

namespace KvNode.Tests.Requests;

public sealed class ReadOrderTests
{
    private static readonly HashRing Three = HashRing.Of(RingState.Of("a:1", "b:1", "c:1"));
    private static readonly HashRing Five = HashRing.Of(RingState.Of("a:1", "b:1", "c:1", "d:1", "e:1"));

    [Fact]
    public void A_replica_asks_itself_and_then_one_peer_for_all_keys_which_no_other_node_prefers()
    {
        var favourites = new List<string>();
        foreach (var self in Three.Nodes)
        {
            var orders = Partitions.Select(partition => Order(PeersOf(Three, self), partition)).ToList();

            Assert.All(orders, order => Assert.Equal(self.Address, order[0]));
            favourites.Add(Assert.Single(orders.Select(order => order[1]).Distinct()));
        }

        Assert.Equal(["a:1", "b:1", "c:1"], favourites.Order());
    }

    [Fact]
    public void A_favourite_that_is_down_comes_last()
    {
        var peers = PeersOf(Three, Three.Nodes.First());
        var before = Order(peers, partition: 0);

        peers.FindOther(before[1])!.Lost("it is gone");

        Assert.Equal([before[0], before[2], before[1]], Order(peers, partition: 0));
    }

    [Fact]
    public void A_node_that_is_no_replica_follows_the_preference_list()
    {
        var self = Five.Nodes.First();
        var foreign = Partitions.Where(partition => !Five.Owners(partition, 3).Contains(self)).ToList();

        Assert.NotEmpty(foreign);
        Assert.All(foreign, partition => Assert.Equal(
            Five.Owners(partition, 3).AsSpan().ToArray().Select(member => member.Address),
            Order(PeersOf(Five, self), partition)));
    }

    private static IEnumerable<int> Partitions => Enumerable.Range(0, Key.Partitions);

    private static PeerTable PeersOf(HashRing ring, RingMember self) =>
        new(ring, self, member => new Peer(member, Stage.Health, TimeProvider.System, _ => ActorRefs.Nobody));

    private static string[] Order(PeerTable peers, int partition) =>
        [.. ReadOrder.Of(peers.Ring.Owners(partition, 3), peers).Select(peer => peer.Member.Address)];
}
