using FsCheck;
using FsCheck.Fluent;

namespace KvNode.Tests.Ring;

public sealed class RingStateTests
{
    private static readonly RingState Three = RingState.Of("b:1", "a:1", "c:1");

    [Fact]
    public void The_first_members_have_the_ordinals_and_places_of_a_ring_made_of_their_addresses()
    {
        string[] addresses = [.. Enumerable.Range(0, 7).Select(i => $"node{i}:4053")];
        var (plain, kept) = (HashRing.Of(addresses), HashRing.Of(RingState.Of(addresses.Reverse())));

        Assert.Equal(plain.Members.ToArray(), kept.Members.ToArray());
        Assert.True(kept.HasPlacesOf(plain));
        for (var partition = 0; partition < KvMessages.Key.Partitions; partition++)
            Assert.Equal(plain.PreferenceList(partition).ToString(), kept.PreferenceList(partition).ToString());
    }

    [Fact]
    public void Merging_is_commutative_associative_and_idempotent() => Prop.ForAll(States, States, States, (a, b, c) =>
    {
        Assert.Equal(a.Merge(b).ToString(), b.Merge(a).ToString());
        Assert.Equal(a.Merge(b).Merge(c).ToString(), a.Merge(b.Merge(c)).ToString());
        Assert.Equal(a.ToString(), a.Merge(a).ToString());
    }).Holds();

    [Fact]
    public void A_merged_state_includes_both_and_nothing_goes_back() => Prop.ForAll(States, States, (a, b) =>
    {
        var both = a.Merge(b);
        Assert.True(both.Includes(a) && both.Includes(b));
        foreach (var node in a.Nodes)
        {
            var merged = both.Nodes.Single(other => other.Ordinal == node.Ordinal);
            Assert.True(merged.Status >= node.Status && merged.Incarnation >= node.Incarnation);
            Assert.True(merged.HasLostData || !node.HasLostData);
        }
    }).Holds();

    [Fact]
    public void States_that_differ_have_different_versions() => Prop.ForAll(States, States, (a, b) =>
        Assert.Equal(a.ToString() == b.ToString(), a.Version == b.Version)).Holds();

    [Fact]
    public void Two_incarnations_of_one_node_show_that_it_has_lost_its_data_whoever_has_heard_of_which()
    {
        var node = Three.Find("b:1")!;
        var (former, present) = (Three.With(node.Renew(100)), Three.With(node.Renew(200)));

        Assert.False(former.Find("b:1")!.HasLostData);
        Assert.Equal(new RingNode(1, "b:1", RingStatus.Up, 100, 200), present.Merge(former).Find("b:1"));
        Assert.True(former.Merge(present).Find("b:1")!.HasLostData);
    }

    [Fact]
    public void A_node_that_has_left_is_not_a_member_and_keeps_its_ordinal()
    {
        var without = Three.Moved(new TakeOut("b:1"));

        Assert.Equal([new RingMember("a:1", 0), new RingMember("c:1", 2)], without.Members.ToArray());
        Assert.Null(without.Find("b:1"));
        Assert.Equal(without.ToString(), Three.Merge(without).ToString());
        var back = new TakeIn("b:1").ApplyTo(without, without.Find("a:1")!, now: 5);
        Assert.InRange(back.Find("b:1")!.Ordinal, 3, HashRing.MaxMembers - 1);
    }

    [Fact]
    public void Two_nodes_that_take_each_other_out_do_not_leave_an_empty_ring()
    {
        var two = RingState.Of("a:1", "b:1");
        var one = new TakeOut("b:1").ApplyTo(two, two.Nodes[0], now: 5);
        var other = new TakeOut("a:1").ApplyTo(two, two.Nodes[1], now: 5);

        Assert.Equal(two.Members.ToArray(), one.Merge(other).Moved().Members.ToArray());
        Assert.Throws<InvalidOperationException>(() => new TakeOut("a:1").ApplyTo(one, one.Nodes[0], 5));
    }

    [Fact]
    public void A_node_that_two_take_in_at_the_same_time_is_one_member()
    {
        var one = new TakeIn("d:1").ApplyTo(Three, Three.Nodes[0], 5);
        var other = new TakeIn("d:1").ApplyTo(Three, Three.Nodes[1], 5);

        var both = one.Merge(other).Moved();

        Assert.Single(both.Nodes, node => node.Address == "d:1");
        Assert.Equal(4, both.Members.Length);
    }

    [Fact]
    public void Rings_that_began_with_other_members_are_foreign_and_say_with_whom()
    {
        Assert.Null(Three.WhyForeign(new TakeIn("d:1").ApplyTo(Three, Three.Nodes[0], 5)));
        Assert.Equal(
            "its ring was founded by a:1, b:1, this node's by a:1, b:1, c:1",
            Three.WhyForeign(RingState.Of("a:1", "b:1")));
    }

    [Fact]
    public void An_ordinal_that_two_nodes_claim_is_foreign()
    {
        var (one, other) = (Three.With(SeatOf("d:1")), Three.With(SeatOf("e:1")));

        Assert.Equal("its ring has e:1 at ordinal 3, this node's has d:1", one.WhyForeign(other));

        static RingNode SeatOf(string address) => new(3, address, RingStatus.Up, 0, 0);
    }

    /// <summary>States of one ring, as members of it may know them.</summary>
    private static Arbitrary<RingState> States
    {
        get
        {
            var times = Gen.Choose(0, 4);
            var node = Gen.Choose(0, 5).SelectMany(ordinal => Gen.Choose(0, 4).SelectMany(status =>
                times.SelectMany(one => times.Select(other => new RingNode(
                    ordinal, $"{(char)('a' + ordinal)}:1", (RingStatus)status,
                    one == 0 || other == 0 ? Math.Max(one, other) : Math.Min(one, other), Math.Max(one, other))
                {
                    Turns = one,
                    IsDead = other == 2,
                    AcceptedLoss = one % 3,
                    PlacedAs = $"{(char)((one == 1 ? 'A' : 'a') + ordinal)}:{(other == 1 ? "01" : "1")}",
                }))));
            var name = Gen.Elements<string?>(null, "x", "y");
            var zone = Gen.Choose(0, 2).SelectMany(n => name.Select(text => new CountedZone(n, n > 0 ? text : null)));
            var zoned = node.SelectMany(plain => Gen.ArrayOf(zone, 4).Select(
                z => plain with { Zones = new NodeZones(z[0], z[1], z[2], z[3].Name) }));
            var header = Gen.ArrayOf(Gen.Choose(1, 3), 7).Select(n => n[6] == 1
                ? RingHeader.Initial
                : new RingHeader(RingLevel.Identified, 7, new RingCopies(n[0], n[1], n[2], n[3], n[4], n[5])));
            return header.SelectMany(head => Gen.ListOf(zoned)
                .Select(nodes => nodes.Aggregate(Three.With(head), (state, known) => state.With(known)))).ToArbitrary();
        }
    }
}
