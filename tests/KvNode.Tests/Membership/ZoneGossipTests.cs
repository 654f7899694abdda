using KvMessages.Peer;
using KvNode.Peers;
using KvNode.Tests.Restore;
using KvNode.Tests.Ring;
using static KvNode.Tests.Ring.ZonedRings;

namespace KvNode.Tests.Membership;

/// <summary>What the gossiper of <c>a:1</c> logs and sends about zones and capacity. The test is <c>n:1</c>.</summary>
public sealed class ZoneGossipTests() : ActorTest(
    Akka.Configuration.ConfigurationFactory.ParseString("akka.loglevel = INFO").WithFallback(TestConfig.Local))
{
    [Theory]
    [InlineData(true, "y", "kv.node.zone is y, but the ring places this node in zone x.")]
    [InlineData(true, "off", "kv.node.zone is off, but the ring places this node in zone x.")]
    [InlineData(false, "x", "kv.node.zone is x, but the ring places this node in no zone.")]
    public void A_configured_zone_that_is_not_applied_is_logged(bool isZoned, string configured, string warning) =>
        EventFilter.Warning(contains: warning).ExpectOne(() => Start(isZoned ? Zoned("xyz") : Unzoned(3), configured));

    [Fact]
    public void Zones_that_overload_a_node_are_logged() => EventFilter.Warning(contains: "i:1 (zone w) holds 192")
        .ExpectOne(() => Start(Unzoned(9).Copying(Applying("xxxyyyzzw")), "x"));

    [Theory]
    [InlineData("xxxyyz", "3 in x, 2 in y, 1 in z")]
    [InlineData("xxy", "2 in x, 1 in y")]
    [InlineData("xxx", "3 in x")]
    public void An_uneven_spread_is_logged(string zones, string counts) =>
        EventFilter.Warning(contains: $"not spread evenly over three or more zones: {counts}.")
            .ExpectOne(() => Start(Zoned(zones), "x"));

    [Fact]
    public void A_node_that_was_added_is_told_although_it_is_in_no_placement_yet()
    {
        Start(Zoned("xyz"), "x").Tell(new TakeIn("n:1"), ActorRefs.Nobody);

        Assert.Equal("n:1", Assert.Single(RingZones.Waiting(RingText.Read(ExpectMsg<RingNews>().State))).Address);
    }

    [Fact]
    public void A_copy_on_each_of_over_three_members_is_pointed_out_at_the_start_and_after_a_join()
    {
        var four = Unzoned(4).Identified(copies: RingCopies.All);

        var gossiper = EventFilter.Info(contains: "each of the 4 members").ExpectOne(() => Start(four, "off"));

        EventFilter.Info(contains: "pbm kv copies 3").ExpectOne(() =>
        {
            gossiper.Tell(News(four.Copying(new TakeIn("e:1"))));
            gossiper.Tell(News(four.Moved(new TakeIn("e:1"))));
        });
    }

    private static RingNews News(RingState ring) => new("b:1", ring.ToString()) { DefaultFrom = 3 };

    private IActorRef Start(RingState state, string zone)
    {
        var start = new RingStartup(new MemoryRing(), Restores.None, state, "a:1");
        var node = TestNode.In(Sys, new FakeRemoting(address => address == "n:1" ? TestActor : ActorRefs.Nobody));
        var peers = new PeerTable(
            start.Ring, start.Self, member => new Peer(member, Stage.Health, node.Time, _ => ActorRefs.Nobody));
        var settings = NodeSettings.Read(ConfigLayers.Load([], [$"kv.node.zone={zone}"]));
        return start.Start(
            node, settings.RingKeeping, [], peers, new RingGrace(own: null),
            new RequestDefaults(state.Header.Copies!.Wanted, settings.Replication.AskAgainAfter),
            settings.Storage.NewBackoff());
    }
}
