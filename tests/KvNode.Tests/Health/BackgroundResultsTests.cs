using KvMessages.Peer;
using KvNode.Health;
using KvNode.Peers;
using KvNode.Peers.Breaker;

namespace KvNode.Tests.Health;

public sealed class BackgroundResultsTests
{
    private static readonly ReplicaFailed Refusal = new("refused");

    private readonly Peer _peer;
    private readonly BackgroundResults _results;

    public BackgroundResultsTests()
    {
        var ring = HashRing.Of(Stage.First);
        var peers = new PeerTable(
            ring, ring.Find("a:1")!, member => new Peer(member, Stage.Health, new ManualTime(), _ => ActorRefs.Nobody));
        _peer = peers.FindOther("b:1")!;
        _results = new BackgroundResults(peers);
    }

    [Fact]
    public void Hints_that_a_peer_keeps_refusing_are_counted_and_reported()
    {
        var found = Assert.Single(AfterAMinuteOf(Refusal));

        Assert.Equal(
            new Sighting("b:1", "failing-hints", TimeSpan.Zero, "61 requests for hints have failed", "refused"), found);
        Assert.Equal(61, _peer.Counters[BackgroundWork.Hints].Failed);
    }

    [Fact]
    public void A_fault_of_the_peer_explains_them()
    {
        _peer.Faults = NodeFaults.DiskFull;

        Assert.Empty(AfterAMinuteOf(Refusal));
    }

    [Fact]
    public void A_change_of_the_ring_says_nothing_against_the_peer()
    {
        Assert.Empty(AfterAMinuteOf(Refusal with { Kind = FailureKind.RingChanged }));
        Assert.Equal(0, _peer.Counters[BackgroundWork.Hints].Failed);
    }

    private List<Sighting> AfterAMinuteOf(ReplicaReply reply)
    {
        List<Sighting> found = [];
        for (var second = 0; second <= 60; second++)
        {
            _peer.Counters[BackgroundWork.Hints].Add(reply);
            found = _results.OnTick(TimeSpan.FromSeconds(second));
        }

        return found;
    }
}
