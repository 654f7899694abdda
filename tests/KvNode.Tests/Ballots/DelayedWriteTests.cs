using static KvNode.Tests.Ballots.BallotSamples;

namespace KvNode.Tests.Ballots;

/// <summary>Writes of a key whose value a jump of the clocks has expired.</summary>
public sealed class DelayedWriteTests
{
    [Theory]
    [InlineData("jump turn ab:expired", "prepare 10, lift, unavailable")]
    [InlineData("jump turn a:expired b:empty", "prepare 10, lift")]
    [InlineData("jump turn a:expired b:empty ab:ok", "prepare 10, lift, unavailable")]
    [InlineData("turn ab:expired", "prepare 10, write")]
    [InlineData("jump turn ab:deleted", "prepare 10, write")]
    [InlineData("jump turn ab:empty", "prepare 10, write")]
    [InlineData("jump turn ab:value", "prepare 10, lift, condition failed")]
    public void Only_a_value_that_has_expired_early_delays_a_write_on_absence(string events, string expected) =>
        Assert.Equal(expected, new BallotScript().Play(events));

    [Theory]
    [InlineData(3, "prepare 10, lift, unavailable")]
    [InlineData(4, "prepare 10, write")]
    public void A_list_of_tags_waits_only_if_it_rules_that_value_out(int tag, string expected)
    {
        var request = new BallotScript().Request with { Condition = Condition.NoneMatch(V(tag)) };

        Assert.Equal(expected, new BallotScript { Request = request }.Play("jump turn ab:expired"));
    }

    [Fact]
    public void An_increment_and_a_plain_write_do_not_wait()
    {
        ClientRequest[] requests = [Add(1), new BallotScript().Request with { Condition = null }];

        Assert.All(requests, request =>
            Assert.Equal("prepare 10, write", new BallotScript { Request = request }.Play("jump turn ab:expired")));
    }
}
