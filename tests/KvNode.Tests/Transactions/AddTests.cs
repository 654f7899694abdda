using KvNode.Ballots;

namespace KvNode.Tests.Transactions;

public sealed class AddTests : StoryTest
{
    [Theory]
    [InlineData("5", -5, "b=1 a=0")]
    [InlineData("5", -6, "OutOfBounds at 5 by 1")]
    [InlineData("5", 6, "OutOfBounds at 5 by 1")]
    [InlineData("-5", 1, "b=1 a=-4")]
    [InlineData("five", 1, "NotANumber at 0 by 1")]
    public void A_sum_beyond_its_bounds_refuses_the_whole_transaction(string value, long by, string reply)
    {
        Write("a", value);
        var transfer = Begin(Add("b", 1), Add("a", by, min: 0, max: 10));

        Assert.Equal(reply, transfer.Finish());

        Assert.Equal(transfer.Reply is Committed ? "b=1" : "b=0", Read("b").Finish());
        AssertClean();
    }

    [Fact]
    public void A_sum_does_not_overflow()
    {
        Write("a", "1");

        Assert.Equal("Overflow at 1 by 0", Begin(Add("a", long.MaxValue)).Finish());
    }

    [Fact]
    public void Only_the_add_that_creates_a_counter_sets_its_expiry()
    {
        var add = Add("c", 2) with { TimeToLive = 1000 };
        var began = Ring.ExpiryTime;
        Together(Request(add), Request(add with { TimeToLive = 5000 })).Finish();
        Ring.Now += TimeSpan.FromMilliseconds(500);
        Assert.Equal(("c=6", began + 1000), (Begin(add).Finish(), Ring.Row(add.Key)!.ExpiresAt));

        Ring.Now += TimeSpan.FromMilliseconds(500);

        Assert.Equal(("c=2", began + 2000), (Begin(add).Finish(), Ring.Row(add.Key)!.ExpiresAt));
    }

    [Fact]
    public void Sums_stack_within_their_bounds_and_only_the_stored_ones_get_a_tag()
    {
        Write("a", "5");
        var crowd = Together(
            Request(Add("b", 1), Add("a", -3, min: 0)), Request(Add("a", -3, min: 0)), Request(Add("a", -2, min: 0)));

        Assert.Equal("b=1 a=2 | OutOfBounds at 2 by 0 | a=0", crowd.Finish());

        var (first, last) = (Assert.IsType<Committed>(crowd.Replies[0]), Assert.IsType<Committed>(crowd.Replies[2]));
        Assert.Equal([1], first.Untagged);
        Assert.Empty(last.Untagged);
        Assert.Equal((TagOf("b"), TagOf("a")), (first.Results[0]!.Tag, last.Results[0]!.Tag));
    }

    [Fact]
    public void A_sum_that_a_put_replaces_in_its_group_gets_no_tag()
    {
        var crowd = Together(Request(Add("a", 1)), Request(Put("a", "9")));

        Assert.Equal("a=1 | a=9", crowd.Finish());

        Assert.Equal([0], Assert.IsType<Committed>(crowd.Replies[0]).Untagged);
    }

    [Fact]
    public void A_sum_that_the_local_copy_forbids_costs_one_read()
    {
        Ring.CopyOf = key => new LocalCopy(Ring.Row(key), IsInStep: true);
        var order = Begin(Put("order", "1"), Add("a", -1, min: 0));

        Assert.Equal("OutOfBounds at 0 by 1", order.Finish());

        Assert.Equal(["read a"], order.Taken);
    }

    [Fact]
    public void A_plain_write_over_its_intent_is_added_to()
    {
        var add = Begin(Add("a", 1)).After("lock a");

        Write("a", "10");

        Assert.Equal(("a=11", "a=11 b=0"), (add.Finish(), LocalRows));
    }
}
