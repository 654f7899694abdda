using KvNode.History;
using KvNode.Tests.Restore;
using KvNode.Tests.Ring;

namespace KvNode.Tests.Membership;

public sealed class RingStartupTests : ActorTest
{
    private readonly MemoryRing _store = new();
    private readonly ManualTime _time = new() { Milliseconds = 5_000 };

    public RingStartupTests()
        : base(TestConfig.Local)
    {
    }

    [Fact]
    public void The_first_start_takes_the_configured_ring_and_saves_it_with_a_new_incarnation()
    {
        var start = Load(["c:1", "a:1", "b:1"], "b:1");

        Assert.Equal(new RingMember("b:1", 1), start.Self);
        Assert.Equal(new RingNode(1, "b:1", RingStatus.Up, 5_000, 5_000), RingText.Read(_store.Load()!).Find("b:1"));
        Assert.Equal(RingText.Read(_store.Load()!).Version, start.Ring.Version);
    }

    [Fact]
    public void A_later_start_has_the_same_ring_and_incarnation_and_saves_nothing()
    {
        var first = Load(["a:1", "b:1"], "b:1");
        _time.Milliseconds += 3_600_000;
        _store.IsFull = true;

        Assert.Equal(first.Ring.Version, Load(["b:1", "a:1"], "b:1").Ring.Version);
    }

    [Fact]
    public void The_stored_ring_wins_over_the_configuration_and_the_warning_names_both()
    {
        Load(["a:1", "b:1"], "b:1");

        EventFilter.Warning(contains: "names b:1, c:1, but the ring stored in the data folder has a:1, b:1")
            .ExpectOne(() => Assert.Equal(2, Load(["b:1", "c:1"], "b:1").Ring.Members.Length));
    }

    [Fact]
    public void A_ring_of_one_follows_its_node_to_another_address()
    {
        Load([], "a:1");

        Assert.Equal([new RingMember("a:2", 0)], Load([], "a:2").Ring.Members.ToArray());
        Assert.Equal([new RingMember("a:2", 0)], Load([], "a:2").Ring.Members.ToArray());
    }

    [Fact]
    public void A_ring_of_one_keeps_its_zone_on_another_address()
    {
        _store.Save(ZonedRings.Zoned("x").ToString());

        Assert.Equal("/x/", ZonedRings.ZonesIn(Load([], "a:2").State));
    }

    [Fact]
    public void A_node_that_the_stored_ring_does_not_know_is_refused()
    {
        Load(["a:1", "b:1"], "b:1");

        var refusal = Assert.Throws<IOException>(() => Load(["a:1", "c:1"], "c:1"));

        Assert.Contains("c:1 is not in the ring a:1, b:1, which the data folder belongs to", refusal.Message);
    }

    [Fact]
    public void A_state_of_a_later_release_is_refused()
    {
        _store.Save("ring 0000000000000001 1\n0 resting 0 0 a:1\n");

        Assert.Contains("written by a later release", Assert.Throws<IOException>(() => Load([], "a:1")).Message);
    }

    private RingStartup Load(string[] configured, string address) =>
        RingStartup.Load(
            _store, Restores.None, configured, address, _time, Sys.Log,
            check: (ring, isNew) => StartGuard.Require(new RingFacts(address, ring, isNew)));
}
