using KvMessages;
using KvNode.Ballots;
using static KvNode.Tests.Ballots.BallotSamples;

namespace KvNode.Tests.Ballots;

/// <summary>
/// Amendments, and ballots whose basis has an intent, as <see cref="BallotScript"/> plays them. The answer
/// <c>stored</c> is no verdict, but passes on what a majority holds.
/// </summary>
public sealed class BasisWithIntentTests
{
    private static readonly AmendEntity Amend = new(Stage.Key, ProbeResolver.WithIntent)
    {
        Quorum = new Quorum(2, 3),
        Timeout = Stage.Deadline,
    };

    [Theory]
    [InlineData("ab:intent-absent", "lift, stored")]
    [InlineData("ab:intent", "lift, stored")]
    [InlineData("a:intent b:empty a:ok", "lift")]
    [InlineData("a:intent b:empty ab:ok", "lift, stored")]
    public void A_condition_is_neither_met_nor_refused_by_a_value_that_may_be_replaced(string events, string expected)
    {
        Assert.Equal($"prepare 10, {expected}", new BallotScript().Play($"turn {events}"));
    }

    [Theory]
    [InlineData("ab:intent", "lift")]
    [InlineData("ab:intent ab:ok", "lift, stored")]
    [InlineData("ab:intent ab:failed", "lift, unknown")]
    [InlineData("ab:own-intent", "lift, written 10")]
    public void A_write_is_passed_on_only_once_its_attempt_cannot_surface(string events, string expected)
    {
        Assert.Equal(
            $"prepare 10, write, conflict, prepare 21, {expected}",
            new BallotScript().Play($"turn ab:empty a:ok bc:outbid alarm {events}"));
    }

    [Theory]
    [InlineData("ab:intent", "lift")]
    [InlineData("ab:five a:ok bc:outbid alarm ab:intent ab:ok", "write, conflict, prepare 21, lift")]
    public void No_sum_builds_on_it_and_the_members_of_a_dead_group_wait_again(string events, string ballots)
    {
        Assert.Equal(
            $"prepare 10, {ballots}, stored, +2 is next, withdrawn",
            new BallotScript { Request = Add(1) }.Play($"+2 turn {events} last-gives-up"));
    }

    [Fact]
    public void A_write_without_a_condition_overwrites_it()
    {
        var script = new BallotScript { Request = new BallotScript().Request with { Condition = null } };

        Assert.Equal("prepare 10, write, written 10", script.Play("turn ab:intent ab:ok"));
    }

    [Theory]
    [InlineData("a:ok", "lift")]
    [InlineData("ab:ok", "lift, stored")]
    [InlineData("a:ok bc:failed", "lift, not applied")]
    [InlineData("a:ok bc:outbid alarm", "lift, conflict, prepare 21")]
    public void An_amendment_counts_only_once_a_majority_holds_it_even_on_a_firm_basis(string events, string expected)
    {
        Assert.Equal($"prepare 10, {expected}", new BallotScript { Request = Amend }.Play($"turn ab:value {events}"));
    }

    [Fact]
    public void Neither_an_amendment_nor_the_write_of_a_hidden_key_yields_or_reads_first() => Assert.All(
        [Amend, new BallotScript().Request with { Key = HiddenKeys.Views }],
        (ClientRequest request) =>
            Assert.Equal("prepare 10", new BallotScript { Request = request }.Play("contended unlikely turn")));

    [Fact]
    public void With_an_intent_on_the_own_copy_all_but_a_plain_write_read_first()
    {
        var copy = new LocalCopy(ProbeResolver.WithIntent(Text("5")), IsInStep: true);
        var write = new DeleteEntity(Stage.Key, default, Stage.Deadline);

        Assert.True(Precheck.IsNeeded(write with { Condition = Condition.Present }, copy, now: 100));
        Assert.True(Precheck.IsNeeded(Add(1), copy, now: 100));
        Assert.False(Precheck.IsNeeded(write, copy, now: 100));
    }
}
