using KvMessages.Peer;
using static KvNode.Tests.Ring.ZonedRings;

namespace KvNode.Tests.Membership;

/// <summary>When <c>a:1</c>, in zone x, lets its ring have zones.</summary>
public sealed class ZoneConsentTests
{
    private static readonly RingState Three = Unzoned(3);
    private static readonly RingState New = Three.AtInitialLevel();

    private readonly RingConsent _consent = new("a:1");

    public ZoneConsentTests() => _consent.Open(RingHeader.Supported, "x");

    [Theory]
    [InlineData(3, "z", "/---/xyz", 3)]
    [InlineData(3, null, "/---/", 1)]
    [InlineData(3, "no zone", "/---/", 1)]
    [InlineData(2, null, "/---/", 1)]
    [InlineData(1, "z", "/---/", 1)]
    public void A_ring_applies_zones_with_its_identity_if_all_have_and_support_them(
        int supported, string? zone, string zones, int level)
    {
        Hear("b:1", New, 3, "y");
        Hear("c:1", New, supported, zone);

        var founded = _consent.Apply(New, 3, identity: 9);

        Assert.Equal((9UL, zones, level), (founded.Identity, ZonesIn(founded), (int)founded.Level));
    }

    [Theory]
    [InlineData("xxxyyyzzz", true)]
    [InlineData("xxxyyyzzw", false)]
    public void A_new_ring_does_not_apply_zones_that_overload_a_node(string zones, bool areApplied)
    {
        var ring = Unzoned(zones.Length).AtInitialLevel();
        foreach (var (index, zone) in zones.Index().Skip(1))
            Hear(NodeAt(index), ring, 3, $"{zone}");

        var founded = _consent.Apply(ring, 3, identity: 9);

        Assert.Equal((9UL, areApplied), (founded.Identity, RingZones.AreWanted(founded)));
    }

    [Fact]
    public void Later_the_configuration_alone_moves_nothing()
    {
        Hear("b:1", Three, 3, "y");
        Hear("c:1", Three, 3, "z");

        Assert.Same(Three, _consent.Apply(Three, 3, identity: 9));
        Assert.Equal("/---/xyz", ZonesIn(Apply()));
    }

    [Theory]
    [InlineData(0, "an earlier release runs on c:1.")]
    [InlineData(1, "the storage class of c:1 cannot keep the tags")]
    [InlineData(2, "an earlier release runs on c:1.")]
    public void Applying_is_refused_for_a_node_without_the_level(int supported, string reason)
    {
        Hear("b:1", Three, 3, "y");
        Hear("c:1", Three, supported, zone: null);

        Assert.Contains(reason, Assert.Throws<InvalidOperationException>(Apply).Message);
    }

    [Fact]
    public void A_node_that_was_only_vouched_for_is_not_blamed_for_its_release()
    {
        _consent.Record(new RingDigest("b:1", 0) { Level = 3, CommonLevel = 2, DefaultFrom = 3 }, Three.Version);

        Assert.Contains(
            "support zones: it has not heard from c:1.", Assert.Throws<InvalidOperationException>(Apply).Message);
        Assert.Null(_consent.WhyNot(Three, RingLevel.Conditions));
    }

    [Theory]
    [InlineData(6, 2, false)]
    [InlineData(6, 3, false)]
    [InlineData(6, 4, true)]
    [InlineData(3, 2, true)]
    [InlineData(1, 1, true)]
    public void Founders_with_a_zone_serve_once_most_have_started(int founders, int started, bool serves)
    {
        var ring = RingState.Of(Enumerable.Range(0, founders).Select(NodeAt))
            .WithEach(node => node.Ordinal < started ? node.Renew(200) : node);

        Assert.Equal(serves, ZoneFounding.WhyTooEarly(ring) is null);
    }

    private RingState Apply() => new GossipRules("a:1", Three, _consent).Propose(Applying("xyz"), now: 5);

    private void Hear(string node, RingState ring, int level, string? zone) => _consent.Record(
        new RingDigest(node, ring.Version) { Level = level, DefaultFrom = level == 0 ? 0 : 3, Zone = zone },
        ring.Version);
}
