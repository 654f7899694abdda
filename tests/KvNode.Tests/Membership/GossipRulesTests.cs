using KvMessages.Peer;

namespace KvNode.Tests.Membership;

public sealed class GossipRulesTests
{
    private const string Self = "a:1";
    private const string Peer = "b:1";

    private static readonly RingState Pair = Founded(Self, Peer);
    private static readonly RingState Grown = new TakeIn("c:1").ApplyTo(Pair);

    public static TheoryData<RingState, RingState, string> News => new()
    {
        { Pair, Grown, "Merged" },
        { Pair, Founded(Peer, "c:1"), "Foreign" },
        { Pair, Grown.AtLeast(RingLevel.Zones), "Merged" },
        { Pair, Grown.AtLeast(RingLevel.Transactions), "TooEarly" },
        { WithDead(Peer), Grown, "SenderDead" },
    };

    [Theory]
    [MemberData(nameof(News))]
    public void A_starting_node_merges_only_its_own_ring_from_a_live_peer_and_no_first_transaction(
        RingState own, RingState other, string verdict)
    {
        var rules = RulesOf(own);

        Assert.Equal(verdict, $"{rules.Hear(NewsOf(other), other)}");
        Assert.Equal((verdict == "Merged" ? other : own).Version, rules.Known.Version);
        Assert.Same(own, rules.Saved);
    }

    [Theory]
    [InlineData("same", "Saved", false)]
    [InlineData("news", "Due", false)]
    [InlineData("news saved", "Saved", true)]
    [InlineData("news failed", "BackingOff", false)]
    [InlineData("news failed news", "BackingOff", false)]
    [InlineData("news failed waited", "Due", false)]
    [InlineData("news failed waited saved", "Saved", true)]
    public void News_is_used_only_once_it_is_saved(string events, string stage, bool isUsed)
    {
        var rules = RulesOf(Pair);
        var steps = new Dictionary<string, Action>
        {
            ["same"] = () => rules.Hear(NewsOf(Pair), Pair),
            ["news"] = () => rules.Hear(NewsOf(Grown), Grown),
            ["saved"] = () => rules.OnSaved(rules.Known),
            ["failed"] = rules.OnSaveFailed,
            ["waited"] = rules.OnBackoffOver,
        };

        foreach (var name in events.Split(' '))
            steps[name]();

        Assert.Equal((stage, isUsed), ($"{rules.Stage}", rules.Saved.Includes(Grown)));
    }

    [Theory]
    [InlineData(5, 10)]
    [InlineData(10, 10)]
    [InlineData(20, 21)]
    public void The_own_incarnation_stays_above_those_of_lost_folders(long remembered, long expected)
    {
        var rules = RulesOf(Pair);
        var other = Pair.With(Pair.Find(Self)!.Renew(remembered));

        rules.Hear(NewsOf(other), other);

        Assert.Equal(expected, rules.Known.Find(Self)!.Incarnation);
    }

    [Theory]
    [InlineData(false, 10)]
    [InlineData(true, 50)]
    public void A_change_counts_only_if_it_is_saved(bool isSaved, long incarnation)
    {
        var rules = RulesOf(Pair);

        var renewed = rules.Propose(new Renew(), now: 50);
        if (isSaved)
            rules.OnSaved(renewed);
        rules.Hear(NewsOf(Pair), Pair);

        Assert.Equal(incarnation, rules.Known.Find(Self)!.Incarnation);
    }

    [Fact]
    public void A_node_whose_clock_is_behind_takes_a_new_incarnation_for_each_rollback_to_one_ring()
    {
        var first = RulesOf(Pair).Propose(new Renew(), now: 3).Find(Self)!.Incarnation;
        var second = RulesOf(Pair).Propose(new Renew(), now: 7).Find(Self)!.Incarnation;

        Assert.NotEqual(first, second);
        Assert.True(Math.Min(first, second) > Pair.Find(Self)!.Incarnation);
    }

    [Theory]
    [InlineData(RingStatus.Joining)]
    [InlineData(RingStatus.Up)]
    public void A_joiner_that_loses_its_ordinal_takes_another(RingStatus rival)
    {
        var joiner = new RingNode(7, "d:1", RingStatus.Joining, 10, 11);
        var rules = new GossipRules(joiner.Address, Pair.With(joiner), new RingConsent(joiner.Address));
        var other = Pair.With(new RingNode(7, "c:1", rival, 20, 20));

        rules.Hear(NewsOf(other), other);

        var own = rules.Known.Find(joiner.Address)!;
        Assert.NotEqual(joiner.Ordinal, own.Ordinal);
        Assert.Equal(joiner with { Ordinal = own.Ordinal }, own);
        Assert.True(rules.Known.Includes(other));
        Assert.True(rules.Known.Includes(Pair.With(joiner)));
    }

    [Theory]
    [InlineData(1, "c:1", false)]
    [InlineData(0, "d:1", true)]
    public void A_cancelled_or_dead_joiner_takes_no_other_ordinal(int turns, string holder, bool isDead)
    {
        var joiner = new RingNode(7, "d:1", RingStatus.Joining, 10, 10) { Turns = turns };
        var rules = new GossipRules(joiner.Address, Pair.With(joiner), new RingConsent(joiner.Address));
        var other = Pair.With(new RingNode(7, holder, RingStatus.Joining, 10, 10) { IsDead = isDead });

        rules.Hear(NewsOf(other), other);

        Assert.Equal(other.Version, rules.Known.Version);
    }

    [Fact]
    public void A_dead_node_changes_nothing() =>
        Assert.Throws<InvalidOperationException>(() => RulesOf(WithDead(Self)).Propose(new TakeIn("c:1"), now: 50));

    [Theory]
    [InlineData(Peer, true, Peer)]
    [InlineData(Peer, false, null)]
    [InlineData("c:1", true, Peer)]
    [InlineData("c:1", false, Peer)]
    public void Only_its_sender_can_end_an_offer(string next, bool wouldEnter, string? offeredBy)
    {
        var rules = RulesOf(Pair);
        rules.Consider(new RingNews(Peer, ""), () => true);

        rules.Consider(new RingNews(next, ""), () => wouldEnter);

        Assert.Equal(offeredBy, rules.Offer?.Node);
    }

    [Theory]
    [InlineData(1, false, false, 1)]
    [InlineData(1, true, false, 3)]
    [InlineData(2, true, false, 3)]
    [InlineData(4, false, false, 4)]
    [InlineData(4, true, false, 5)]
    [InlineData(1, false, true, 1)]
    [InlineData(1, true, true, 5)]
    public void Once_the_peers_are_greeted_the_level_rises_but_marks_only_data_with_transactions(
        int saved, bool hasGreeted, bool hasTransactions, int raised)
    {
        var rules = RulesOf(Pair.AtLeast((RingLevel)saved));
        rules.Data = new OwnData(() => true, _ => { }) { HasTransactions = hasTransactions };
        rules.HasGreeted = hasGreeted;

        rules.AddDueLevel();

        Assert.Equal((RingLevel)raised, rules.Known.Level);
    }

    [Fact]
    public void A_ring_without_an_identity_keeps_its_level_and_names_the_awaited_founders()
    {
        var rules = RulesOf(RingState.Of(Self, Peer));

        rules.Raise(RingLevel.Transactions);

        Assert.Equal(SaveStage.Saved, rules.Stage);
        Assert.StartsWith(
            "a:1 is waiting to hear from b:1: the ring needs an identity for transactions",
            rules.WhyBelow(RingLevel.Transactions));
    }

    private static GossipRules RulesOf(RingState ring) => new(Self, ring, new RingConsent(Self));

    private static RingState Founded(params string[] members) => RingState.Of(members)
        .WithEach(node => node.Renew(10)).With(new RingHeader(RingLevel.Identified, 7, RingCopies.Of(2)));

    private static RingState WithDead(string address) => Pair.With(Pair.Find(address)! with { IsDead = true });

    private static RingNews NewsOf(RingState ring) => new(Peer, ring.ToString()) { DefaultFrom = 2 };
}
