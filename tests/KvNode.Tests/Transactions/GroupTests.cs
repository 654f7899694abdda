namespace KvNode.Tests.Transactions;

/// <summary>Transactions that share an attempt get the answers that they would get one after another.</summary>
public sealed class GroupTests : StoryTest
{
    [Fact]
    public void A_group_takes_the_steps_of_one_transaction()
    {
        PutBoth("0").Finish();
        var transfer = Request(Add("a", -1), Add("b", 1));
        var crowd = Together(transfer, Request(Get("a"), Get("b")), transfer, transfer);
        var group = crowd.Start();

        group.Finish();

        Assert.Equal("a=-1 b=1 | a=-3 b=3 | a=-2 b=2 | a=-3 b=3", crowd.Answers);
        Assert.Equal(
            "read a, read b, lock a, lock b, read views, read a, read b, prepare slot, prepare a, prepare b, commit, "
                + "settle a, settle b, open slot",
            string.Join(", ", group.Taken));
        AssertClean();
    }

    [Fact]
    public void Rivals_that_the_first_writer_has_doomed_are_refused_with_its_tag()
    {
        var crowd = Together([.. Enumerable.Range(1, 3).Select(to => Request(Change("a", from: "0", to: $"{to}")))]);

        Assert.Equal("a=1 | refused by 0 | refused by 0", crowd.Finish());

        Assert.Equal([3], crowd.Sizes);
        Assert.Equal(TagOf("a"), Assert.IsType<TransactionRefused>(crowd.Replies[2]).Tag);
    }

    [Fact]
    public void A_newcomer_gets_no_value_that_was_read_before_it_arrived()
    {
        var crowd = Together(Request(Get("a"), Get("b")));
        var group = crowd.Start().After("read b").Before("read b");
        Write("a", "later");

        crowd.With(Request(Get("a")));
        group.Finish();

        Assert.Equal("a=0 b=0 | a=later", crowd.Answers);
    }

    [Fact]
    public void A_transaction_that_has_lost_an_intent_starts_over_while_the_others_commit()
    {
        var crowd = Together(Request(Put("a", "1"), Put("b", "1")), Request(Put("c", "1")));
        var group = crowd.Start().Before("lock b");
        Write("a", "earlier");
        Write("b", "later");

        group.Finish();

        Assert.Equal("a=1 b=1 c=1", LocalRows);
        Assert.Equal([2, 1], crowd.Sizes);
        AssertClean();
    }

    [Fact]
    public void No_answer_rests_on_a_write_that_is_never_committed()
    {
        var crowd = Together(Request(Change("a", from: "0", to: "1")), Request(Change("a", from: "0", to: "2")));

        crowd.Start().LeaveUnknown("commit", isApplied: false).Finish();

        Assert.Equal(("unknown | a=2", "a=2 b=0"), (crowd.Answers, LocalRows));
    }

    [Fact]
    public void A_refusal_that_rests_on_no_write_does_not_wait_for_the_commit()
    {
        var crowd = Together(Request(Put("a", "1")), Request(Add("b", -1, min: 0)));

        crowd.Start().Before("commit");

        Assert.Equal("waits | OutOfBounds at 0 by 0", crowd.Answers);
    }

    [Fact]
    public void No_two_values_of_a_key_are_told_the_same_tag()
    {
        var crowd = Together(Request(Put("a", "1")), Request(Put("a", "2") with { Condition = Condition.Present }));

        Assert.Equal("a=1 | a=2", crowd.Finish());

        var tags = crowd.Replies.Select(reply => Assert.IsType<Committed>(reply).Results[0]!.Tag).ToList();
        Assert.True(tags[0] < tags[1]);
    }

    [Fact]
    public void A_tag_in_a_refusal_is_not_that_of_a_later_sum()
    {
        var crowd = Together(Request(Add("a", 1)), Request(Change("a", from: "0", to: "9")), Request(Add("a", 1)));

        Assert.Equal("a=1 | refused by 0 | a=2", crowd.Finish());

        Assert.True(Assert.IsType<TransactionRefused>(crowd.Replies[1]).Tag < TagOf("a"));
    }

    [Fact]
    public void A_group_that_is_aborted_starts_over_as_one()
    {
        var crowd = Together(Request(Add("a", 1)), Request(Add("a", 2)));
        var group = crowd.Start().Before("commit");
        Assert.Equal("a=0", Read("a").Finish());

        group.Finish();

        Assert.Equal(("a=1 | a=3", "a=3 b=0"), (crowd.Answers, LocalRows));
        Assert.Equal([2, 2], crowd.Sizes);
    }
}
