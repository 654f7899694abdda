using KvMessages;
using KvMessages.Peer;
using KvMessages.Wire;
using KvNode.Peers.Links;

namespace KvNode.Tests.Peers.Links;

public sealed class ParcelTimeTests : ActorTest
{
    [Fact]
    public void A_link_tells_ring_time_and_notes_the_peer_s_before_it_delivers_anything()
    {
        var other = CreateTestProbe();
        var remoting = new FakeRemoting(_ => other) { Run = 7, MaxFrame = 100_000 };
        var clock = new ReportingClock(TestActor);
        var replicas = new OneByOne(TestActor);
        var link = Sys.ActorOf(Props.Create(() => new PeerLink(
            remoting, "b:1", new LinkSession(100_000, null), replicas, new MemoryBudget(1 << 20), clock)));
        var writer = new ParcelWriter(run: 9);
        Assert.True(writer.TryAdd(1, new ReadReplica(Key.Of("key")), TimeSpan.Zero, int.MaxValue));

        link.Tell(writer.Take(askedBy: 0, sent: 0, taken: 0, new ToldTime(1, 2000)));

        ExpectMsg(2000L);
        ExpectMsg<ReadReplica>();
        LastSender.Tell(new Held(null));
        Assert.Equal(1000, new ParcelReader(other.ExpectMsg<Parcel>(), TimeSpan.Zero).RingTime?.Time);
    }

    [Theory]
    [InlineData(1, true)]
    [InlineData(2, false)]
    public void Only_the_time_of_the_node_s_own_ring_counts(ulong ring, bool counts)
    {
        var clock = new Stage(this).Replication.Clock;
        var nextYear = clock.Expiry.Now + (long)TimeSpan.FromDays(365).TotalMilliseconds;

        new ParcelClock(clock, ringName: () => 1).Hear(new ToldTime(ring, nextYear + 1000));

        Assert.Equal(counts, clock.Expiry.Latest >= nextYear);
    }

    private sealed class ReportingClock(IActorRef listener) : IParcelClock
    {
        public ToldTime? Told => new(1, 1000);

        public void Hear(ToldTime told) => listener.Tell(told.Time);
    }
}
