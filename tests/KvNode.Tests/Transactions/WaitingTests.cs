using KvMessages;
using KvNode.Transactions.Rules;

namespace KvNode.Tests.Transactions;

/// <summary>Requests that meet an intent.</summary>
public sealed class WaitingTests : StoryTest
{
    [Fact]
    public void A_committed_transaction_shows_whole_before_it_is_settled()
    {
        PutBoth("1").Before("settle b");

        Assert.Equal("a=1 b=0", LocalRows);
        Assert.Equal("a=1 b=1", Audit().Finish());
        Assert.Equal("b=1", Read("b").Finish());
    }

    [Fact]
    public void A_reader_that_finds_the_slot_reopened_does_not_take_the_commit_for_aborted()
    {
        var both = PutBoth("1").Before("settle b");
        Assert.Equal("a=1", Read("a").Finish());
        var get = Read("b").Before("read slot");
        var listing = Other.Send(new RangeEntities(Key.Of("a"), null, 10, IsCluster: true, default, Patience));
        listing.Before("read slot");

        both.Finish();

        Assert.Equal(("b=1", "a=1 b=1"), (get.Finish(), listing.Finish()));
    }

    [Fact]
    public void A_reader_waits_for_a_running_transaction()
    {
        var both = PutBoth("1").Before("commit");
        var get = Read("a").Before("pause");

        both.Finish();

        Assert.Equal("a=1", get.Finish());
        Assert.Empty(Ring.Events);
    }

    [Fact]
    public void A_stalled_transaction_holds_one_reader_up_for_half_of_its_time()
    {
        PutBoth("1").Before("commit");

        Assert.Equal("a=0", Read("a").Finish());

        var waited = Ring.Now;
        Assert.InRange(waited, Patience * 0.45, Patience / 2);
        Assert.Equal(("b=0", waited), (Read("b").Finish(), Ring.Now));
        Assert.All(Ring.Rows, row => Assert.Null(row.Intent));
        Assert.Equal([TransactionEvent.Abort], Ring.Events);
    }

    [Fact]
    public void Nobody_waits_for_a_coordinator_that_is_down()
    {
        PutBoth("1").Before("commit");
        Coordinator.IsDown = true;

        Assert.Equal(("a=0", TimeSpan.Zero), (Read("a").Finish(), Ring.Now));
    }

    [Fact]
    public void An_older_transaction_aborts_a_younger_one_that_waits_for_it()
    {
        var older = PutBoth("1").Before("lock b");
        var younger = PutBoth("2").Before("pause");

        Assert.Equal(("a=1 b=1", TimeSpan.Zero), (older.Finish(), Ring.Now));
        Assert.Equal("a=2 b=2", younger.Finish());

        Assert.Equal("a=2 b=2", LocalRows);
        Assert.Equal([TransactionEvent.Abort, TransactionEvent.Retry], Ring.Events);
        AssertClean();
    }

    [Fact]
    public void A_retry_keeps_its_age()
    {
        var older = PutBoth("1").Before("lock b");
        var younger = Begin(Put("b", "2"));
        Write("a", "plain");
        older.After("settle b");
        younger.Before("commit");

        Assert.Equal(("a=1 b=1", TimeSpan.Zero), (older.Finish(), Ring.Now));
    }

    [Fact]
    public void A_second_intent_does_not_erase_a_committed_write()
    {
        var first = PutBoth("1").Before("settle a");
        Begin(Put("a", "2")).Before("commit");

        first.Finish();

        Assert.Equal("a=1 b=1", Audit().Finish());
    }

    [Fact]
    public void A_request_looks_an_outcome_up_once()
    {
        PutBoth("1").After("commit");
        var audit = Audit();

        Assert.Equal("a=1 b=1", audit.Finish());

        Assert.Single(audit.Taken, step => step == "read slot");
    }

    [Fact]
    public void A_transaction_whose_condition_a_rival_has_made_false_writes_no_more_intents()
    {
        var rival = PutBoth("1");
        var doomed = Begin(Change("a", from: "0", to: "2")).Before("lock a");
        rival.After("commit");

        Assert.Equal("refused by 0", doomed.Finish());

        Assert.Single(doomed.Taken, step => step == "lock a");
    }

    [Fact]
    public void A_conditional_write_is_judged_by_the_committed_value()
    {
        var stale = Condition.Match(TagOf("a"));
        var both = PutBoth("1").After("commit");
        var write = PutIf(stale, "a", "lost update");

        write.Finish();
        both.Finish();

        Assert.Equal(TagOf("a"), Assert.IsType<ConditionFailed>(write.Reply).Tag);
        Assert.Equal("a=1 b=1", LocalRows);
    }

    [Fact]
    public void A_conditional_write_passes_one_intent_after_another()
    {
        PutBoth("1").After("commit");
        var write = PutIf(Condition.Present, "a", "last").After("settle a");
        PutBoth("2").After("commit");

        Assert.Equal(nameof(Written), write.Finish());

        Assert.Equal("a=last b=2", Audit().Finish());
    }

    [Theory]
    [InlineData("read slot")]
    [InlineData("open slot")]
    [InlineData("read a")]
    public void A_write_that_cannot_pass_an_intent_is_not_applied_and_says_why(string step)
    {
        PutBoth("1").Before("commit");
        var write = PutIf(Condition.Present, "a", "2").Fail(step);

        Assert.Equal("not applied", write.Finish());

        Assert.Equal(
            $"waiting for a transaction that holds the key: {Procedure.Fault}",
            Assert.IsType<NotEnoughReplicas>(write.Reply).Detail);
    }

    [Fact]
    public void A_write_that_has_passed_an_intent_may_still_end_unknown()
    {
        PutBoth("1").After("commit");
        var write = PutIf(Condition.Present, "a", "2").After("settle a");

        Assert.Equal("unknown", write.LeaveUnknown("write a", isApplied: true).Finish());
    }
}
