using KvNode.Transactions.Rules;

namespace KvNode.Tests.Transactions;

/// <summary>A transaction has one outcome, and all its keys get that.</summary>
public sealed class OutcomeTests : StoryTest
{
    [Fact]
    public void A_transaction_that_a_reader_has_aborted_starts_over_instead_of_committing()
    {
        var both = PutBoth("1").Before("commit");
        Assert.Equal("a=0", Read("a").Finish());

        Assert.Equal("a=1 b=1", both.Finish());

        Assert.Equal("a=1 b=1", Audit().Finish());
    }

    [Fact]
    public void An_abort_that_comes_after_the_commit_undoes_nothing()
    {
        var both = PutBoth("1").Before("commit");
        var get = Read("b").Before("open slot");
        both.Before("settle b");

        get.Finish();

        Assert.Equal("a=1 b=1", Audit().Finish());
    }

    [Fact]
    public void A_late_cleanup_spares_the_next_transaction_of_its_slot()
    {
        var failed = Begin(Put("a", "1")).Fail("lock a").Before("settle a");
        var next = PutBoth("2").Before("commit");

        failed.Finish();
        next.Finish();

        Assert.Equal("a=2 b=2", Audit().Finish());
    }

    [Theory]
    [InlineData(true, "a=-1 b=1")]
    [InlineData(false, "a=0 b=0")]
    public void A_commit_with_an_unknown_outcome_is_neither_undone_nor_repeated(bool isApplied, string rows)
    {
        var transfer = Begin(Change("a", from: "0", to: "-1"), Change("b", from: "0", to: "1"));

        Assert.Equal("unknown", transfer.LeaveUnknown("commit", isApplied).Finish());

        Assert.Equal(rows, LocalRows);
        AssertClean();
    }

    [Fact]
    public void A_coordinator_that_cannot_find_out_about_its_commit_leaves_the_intents()
    {
        PutBoth("1").LeaveUnknown("commit", isApplied: true).Fail("open slot").Finish();

        Assert.Equal("a=1 b=1", Audit().Finish());
        Assert.Equal(0, Coordinator.Slots.Busy);
    }

    [Fact]
    public void A_commit_that_cannot_be_settled_in_time_is_unknown_and_is_settled_afterwards()
    {
        Assert.Equal("unknown", PutBoth("1").Fail("settle b").Finish());

        Assert.Equal("a=1 b=1", LocalRows);
        AssertClean();
    }

    [Fact]
    public void What_is_acknowledged_is_in_the_rows_that_a_backup_copies()
    {
        var both = PutBoth("1").UntilAnswer();

        Assert.IsType<Committed>(both.Reply);
        Assert.Equal("a=1 b=1", LocalRows);
    }

    [Fact]
    public void Settling_leaves_a_later_write_alone()
    {
        var both = PutBoth("1").Before("settle a");
        Write("a", "later");

        both.Finish();

        Assert.Equal("a=later b=1", Audit().Finish());
    }

    [Fact]
    public void A_write_that_follows_a_transaction_has_a_higher_tag_even_before_the_commit()
    {
        var before = TagOf("a");
        var both = PutBoth("1").Before("read b");
        var after = Write("a", "later");

        both.Finish();

        var results = Assert.IsType<Committed>(both.Reply).Results;
        Assert.Equal("a=later b=1", LocalRows);
        Assert.InRange(results[0]!.Tag.Value, before.Value + 1, after.Value - 1);
        Assert.Equal(TagOf("b"), results[1]!.Tag);
    }

    [Fact]
    public void An_aborted_transaction_changes_no_tag()
    {
        var unchanged = Condition.Match(TagOf("a"));
        PutBoth("1").Before("commit");

        Assert.Equal(nameof(Written), PutIf(unchanged, "a", "2").Finish());
    }

    [Fact]
    public void A_purge_does_not_take_the_intent_of_a_key_that_is_being_created()
    {
        var rename = Begin(Delete("a"), Put("c", "0")).Before("settle c");

        Ring.Purge();
        rename.Finish();

        Assert.Equal("b=0 c=0", LocalRows);
    }

    [Fact]
    public void The_owners_of_its_slot_finish_a_commit_that_stays_for_two_rounds()
    {
        PutBoth("1").Before("settle b");

        Other.Recover().Finish();
        Assert.Equal("a=1 b=0", LocalRows);
        Other.Recover().Finish();

        Assert.Equal("a=1 b=1", LocalRows);
        Assert.Equal([TransactionEvent.Recovery], Ring.Events);
        Coordinator.Restart();
        AssertClean();
    }

    [Fact]
    public void A_recovery_does_not_write_a_settled_key_again()
    {
        PutBoth("1").Before("settle b");
        Other.Recover().Finish();

        var recovery = Other.Recover();
        recovery.Finish();

        Assert.DoesNotContain("settle a", recovery.Taken);
        Assert.Equal("a=1 b=1", LocalRows);
    }

    [Fact]
    public void A_cleanup_does_not_write_a_key_again_that_was_settled_late()
    {
        var both = PutBoth("1").LeaveUnknown("settle b", isApplied: true);

        both.Finish();

        Assert.Single(both.Taken, "settle b");
        Assert.Equal("a=1 b=1", LocalRows);
    }

    [Fact]
    public void The_owners_of_its_slot_leave_a_running_transaction_alone()
    {
        var both = PutBoth("1").Before("commit");

        Other.Recover().Finish();
        Other.Recover().Finish();

        Assert.Equal("a=1 b=1", both.Finish());
        Assert.Empty(Ring.Events);
    }

    [Fact]
    public void A_restarted_node_settles_its_last_commit_before_it_uses_the_slot_again()
    {
        PutBoth("1").Before("settle b");
        Coordinator.Restart();

        Begin(Put("c", "1")).Finish();

        Assert.Equal("a=1 b=1", Audit().Finish());
    }

    [Fact]
    public void A_late_reopening_spares_the_next_commit_of_the_slot()
    {
        var first = PutBoth("1").Before("settle b");
        Other.Recover().Finish();
        var recovery = Other.Recover().Before("open slot");
        first.Finish();
        PutBoth("2").Before("settle b");

        recovery.Finish();

        Assert.Equal("a=2 b=2", Audit().Finish());
    }
}
