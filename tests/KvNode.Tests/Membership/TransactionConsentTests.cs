using KvMessages.Peer;
using KvNode.Tests.Ring;

namespace KvNode.Tests.Membership;

/// <summary>When <c>b:1</c> may raise its ring to transactions.</summary>
public sealed class TransactionConsentTests
{
    private static readonly RingState Three = RingState.Of("a:1", "b:1", "c:1").Started().Identified();

    private readonly RingConsent _consent = new("b:1");

    public TransactionConsentTests()
    {
        _consent.Open(RingHeader.Supported);
        Hear(Word("a:1", level: 4));
    }

    [Theory]
    [InlineData(0, 0, false, "Release: an earlier release runs on c:1.")]
    [InlineData(2, 3, false, "Release: an earlier release runs on c:1.")]
    [InlineData(3, 3, false, "Release: an earlier release runs on c:1.")]
    [InlineData(3, 3, true, "Storage: the storage class of c:1 cannot keep the intents")]
    [InlineData(1, 3, false, "IEntryTable.KeepsIntents")]
    [InlineData(3, 0, false, "Unsettled: b:1 does not know yet whether all nodes support transactions")]
    public void The_refusal_tells_an_earlier_release_from_a_table_without_intents(
        int level, int from, bool lacksIntents, string refusal)
    {
        Hear(Word("c:1", level) with { DefaultFrom = from, LacksIntents = lacksIntents });
        Assert.Contains(refusal, WhyNot());

        Hear(Word("c:1", level: 4));
        Assert.Null(WhyNot());
    }

    [Fact]
    public void The_nodes_own_table_without_intents_stands_in_the_way_of_transactions_but_not_of_zones()
    {
        Hear(Word("c:1", level: 4));

        _consent.Open(RingLevel.Zones);

        Assert.Contains("Storage: the storage class of b:1 cannot keep the intents", WhyNot());
        Assert.Null(_consent.WhyNot(Three, RingLevel.Zones));
    }

    [Fact]
    public void A_later_voucher_replaces_an_earlier_one_but_not_a_nodes_own_word()
    {
        Hear(Word("a:1", level: 4) with { CommonLevel = 3 });
        Assert.Contains("it has not heard from c:1.", WhyNot());

        Hear(Word("a:1", level: 4) with { CommonLevel = 4 });
        Assert.Null(WhyNot());

        Hear(Word("c:1", level: 3));
        Assert.Contains("Release: an earlier release runs on c:1.", WhyNot());
    }

    [Fact]
    public void Vetoes_need_a_later_release_than_transactions_and_a_voucher_speaks_for_a_dead_node()
    {
        var ring = Three.AtLeast(RingLevel.Transactions);
        Assert.Contains("an earlier release runs on a:1.", _consent.WhyNot(ring, RingLevel.Vetoes)?.Reason);

        Hear(new RingDigest("a:1", ring.Version) { Level = 5, DefaultFrom = 3 });
        Assert.Contains("support vetoes: it has not heard from c:1.", _consent.WhyNot(ring, RingLevel.Vetoes)?.Reason);

        Hear(new RingDigest("a:1", ring.Version) { Level = 5, CommonLevel = 5, DefaultFrom = 3 });
        Assert.Null(_consent.WhyNot(ring, RingLevel.Vetoes));
    }

    private static RingDigest Word(string node, int level) =>
        new(node, Three.Version) { Level = level, DefaultFrom = 3 };

    private void Hear(RingDigest word) => _consent.Record(word, word.Ring);

    private string? WhyNot() =>
        _consent.WhyNot(Three, RingLevel.Transactions) is { } refused ? $"{refused.Refusal}: {refused.Reason}" : null;
}
