using KvMessages.Peer;
using KvNode.Tests.Ring;

namespace KvNode.Tests.Membership;

/// <summary>When <c>b:1</c>, which does not have the lowest ordinal, may raise its ring to conditions.</summary>
public sealed class RingLevelTests
{
    private const int Former = 0;
    private const int WithoutTags = 1;
    private const int WithTags = 2;

    private static readonly RingState Founded = RingState.Of("a:1", "b:1", "c:1").Started();
    private static readonly RingState Three = Founded.Identified();

    private readonly RingConsent _consent = new("b:1");

    public RingLevelTests() => _consent.Open(RingHeader.Supported);

    [Fact]
    public void A_ring_does_not_rise_to_conditions_by_itself()
    {
        var alone = _consent.Apply(RingState.Of("b:1").Started(), 3, identity: 9);

        Assert.Equal(RingLevel.Identified, alone.Level);
        Assert.Same(alone, _consent.Apply(alone, 3, identity: 9));
        Assert.Null(WhyNot(alone));
    }

    [Fact]
    public void It_is_enough_to_have_heard_each_node_with_any_version_of_the_ring()
    {
        Hear("a:1", WithTags);
        AssertRefused(LevelRefusal.Unsettled, "has not heard from c:1.", Three);
        Hear("c:1", WithTags);

        Assert.Null(WhyNot(Three));
    }

    [Theory]
    [InlineData(WithTags, Former, "Release", "an earlier release runs on c:1.")]
    [InlineData(WithoutTags, WithTags, "Storage", "the storage class of a:1 cannot keep the tags")]
    [InlineData(Former, WithoutTags, "Storage", "the storage class of c:1 cannot keep the tags")]
    [InlineData(WithTags, WithTags, "Unsettled", "the ring has no identity yet")]
    public void The_gravest_refusal_is_reported(int a, int c, string refusal, string reason)
    {
        Hear("a:1", a);
        Hear("c:1", c);

        AssertRefused(Enum.Parse<LevelRefusal>(refusal), reason, Founded);
    }

    [Fact]
    public void The_nodes_own_table_counts()
    {
        Hear("a:1", WithTags);
        Hear("c:1", WithTags);
        _consent.Open(RingLevel.Identified);

        AssertRefused(LevelRefusal.Storage, "the storage class of b:1", Three);
    }

    [Fact]
    public void The_last_word_counts_but_not_that_of_a_node_that_still_opens_its_data()
    {
        Hear("a:1", WithTags);
        Hear("c:1", WithoutTags, from: 0);
        AssertRefused(LevelRefusal.Unsettled, "c:1", Three);
        Hear("c:1", WithTags);
        Hear("c:1", WithoutTags, from: 0);
        Assert.Null(WhyNot(Three));

        Hear("c:1", WithoutTags);
        AssertRefused(LevelRefusal.Storage, "c:1", Three);
    }

    [Theory]
    [InlineData(Former)]
    [InlineData(WithoutTags)]
    public void A_node_that_restarts_is_no_longer_blamed_for_what_it_was(int level)
    {
        Hear("a:1", WithTags);
        Hear("c:1", level);
        Hear("c:1", WithoutTags, from: 0);

        AssertRefused(LevelRefusal.Unsettled, "c:1", Three);
    }

    [Fact]
    public void A_joining_node_is_in_the_way_but_not_a_cancelled_or_a_dead_one()
    {
        var joining = Three.Copying(new TakeIn("d:1"), new DeclareDead("c:1"));
        Hear("a:1", WithTags);
        Hear("d:1", WithoutTags);

        AssertRefused(LevelRefusal.Storage, "d:1", joining);
        Assert.Null(WhyNot(joining.Copying(new CancelMove())));
    }

    [Fact]
    public void A_node_that_was_declared_dead_raises_nothing()
    {
        Hear("a:1", WithTags);
        Hear("c:1", WithTags);

        AssertRefused(LevelRefusal.Unsettled, "b:1 is no longer a member", Three.Copying(new DeclareDead("b:1")));
    }

    [Fact]
    public void The_word_of_a_node_that_has_left_does_not_hold_for_the_next_one_at_its_address()
    {
        Hear("a:1", WithTags);
        Hear("c:1", WithTags);
        var left = _consent.Apply(Three.Moved(new TakeOut("c:1")), 3, identity: 9);

        AssertRefused(LevelRefusal.Unsettled, "c:1", left.Copying(new TakeIn("c:1")));
    }

    [Fact]
    public void A_peer_with_the_same_ring_vouches_for_a_node_that_this_one_has_not_heard()
    {
        var grown = Three.Copying(new TakeIn("d:1"));
        _consent.Record(new RingDigest("a:1", 0) { Level = 2, CommonLevel = 2, DefaultFrom = 3 }, Three.Version);
        AssertRefused(LevelRefusal.Unsettled, "c:1, d:1", grown);
        Assert.Equal(RingLevel.Initial, _consent.CommonLevel(Three));

        Assert.Null(WhyNot(Three));
        Assert.Equal(RingLevel.Conditions, _consent.CommonLevel(Three));
        Hear("c:1", WithoutTags);
        AssertRefused(LevelRefusal.Storage, "c:1", Three);
    }

    [Fact]
    public void A_starting_node_announces_no_more_than_its_saved_ring_has_proved()
    {
        Assert.Equal(RingLevel.Identified, new RingConsent("b:1").Supported);
        Assert.Equal(RingLevel.Conditions, new RingConsent("b:1", RingLevel.Conditions).Supported);
    }

    private void Hear(string node, int level, int from = 3) =>
        _consent.Record(new RingDigest(node, 5) { Level = level, DefaultFrom = level == Former ? 0 : from }, 5);

    private LevelRefused? WhyNot(RingState ring) => _consent.WhyNot(ring, RingLevel.Conditions);

    private void AssertRefused(LevelRefusal cause, string reason, RingState ring)
    {
        var refusal = Assert.IsType<LevelRefused>(WhyNot(ring));
        Assert.Contains(reason, refusal.Reason);
        Assert.Equal(cause, refusal.Refusal);
    }
}
