using KvMessages;
using KvNode.Peers;
using KvNode.Peers.Breaker;
using KvNode.Requests;
using KvNode.Tests.Ring;
using Microsoft.Extensions.Time.Testing;

namespace KvNode.Tests.Requests;

/// <summary>The reads of a:1, in a ring whose zones are named after the hosts.</summary>
public sealed class ZonedReadOrderTests
{
    private static readonly string[] Addresses = ["a:1", "a:2", "b:1", "b:2", "c:1", "c:2"];

    private static readonly HashRing Six = HashRing.Of(RingState.Of(Addresses).Identified()
        .Moved(new ApplyZones(Addresses.ToDictionary(address => address, address => address[..1]))));

    private readonly FakeTimeProvider _time = new();
    private readonly PeerTable _peers;

    public ZonedReadOrderTests() =>
        _peers = new(Six, Six.Find("a:1")!, member => new Peer(member, Stage.Health, _time, _ => ActorRefs.Nobody));

    private Peer Neighbour => _peers.FindOther("a:2")!;

    [Theory]
    [InlineData(null, null, 0)]
    [InlineData(4, 4, 0)]
    [InlineData(5, 4, 0)]
    [InlineData(4, null, 0)]
    [InlineData(4, 1, 2)]
    [InlineData(50, null, 2)]
    public void The_replica_in_the_own_zone_goes_first_unless_it_is_slow(int? ownMs, int? othersMs, int place)
    {
        foreach (var peer in _peers.Others)
        {
            if ((peer == Neighbour ? ownMs : othersMs) is { } latency)
                Measure(peer, TimeSpan.FromMilliseconds(latency));
        }

        Assert.Equal([place], PlacesOf(Neighbour, from: 3));
    }

    [Fact]
    public void It_comes_last_when_it_is_down()
    {
        Neighbour.Lost("it is gone");

        Assert.Equal([2], PlacesOf(Neighbour, from: 3));
    }

    [Fact]
    public void A_replica_asks_itself_before_the_rest_of_its_zone()
    {
        Measure(_peers.Self, TimeSpan.FromMilliseconds(50));

        Assert.Equal([0], PlacesOf(_peers.Self, from: 6));
        Assert.Equal([1], PlacesOf(Neighbour, from: 6));
    }

    private void Measure(Peer peer, TimeSpan latency)
    {
        var read = new PendingRequest(ActorRefs.Nobody, isOfRead: true);
        Assert.True(peer.TryBegin(read, out _));
        _time.Advance(latency);
        peer.Answered(read, wasRead: true);
    }

    private IEnumerable<int> PlacesOf(Peer peer, int from) => Enumerable.Range(0, Key.Partitions)
        .Select(partition => Array.IndexOf(ReadOrder.Of(Six.Owners(partition, from), _peers), peer))
        .Where(place => place >= 0).Distinct();
}
