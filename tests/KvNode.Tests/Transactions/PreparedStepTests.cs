using KvMessages;
using KvNode.Ballots;

namespace KvNode.Tests.Transactions;

/// <summary>Which ballots a transaction prepares early, and for how long it keeps others waiting for them.</summary>
public sealed class PreparedStepTests : ViewStoryTest
{
    [Fact]
    public void Each_ballot_is_prepared_during_the_round_before_its_own()
    {
        var both = PutBoth("1").Before("lock b");
        Assert.Equal("", Ring.Prepared);
        both.After("lock b");
        Assert.Equal("slot", Ring.Prepared);
        both.Before("prepare slot");
        Assert.Equal("slot", Ring.Prepared);
        both.Before("commit");
        Assert.Equal("a b", Ring.Prepared);

        both.After("commit");

        Assert.Equal("", Ring.Prepared);
        Assert.Equal(("a=1 b=1", 3), (both.Finish(), Ring.Prepares.Count));
    }

    [Fact]
    public void The_keys_are_verified_while_the_views_are_read() =>
        Assert.Contains("read b", PutBoth("1").Before("read views").Taken);

    [Theory, InlineData("", 2), InlineData("a", 2), InlineData("other", 1)]
    public void They_are_verified_again_only_for_a_new_view_of_one_of_them(string prefix, int reads)
    {
        Open(prefix);
        var both = PutBoth("1");

        both.Finish();

        Assert.Equal(reads, both.Taken.Count(step => step == "read b"));
    }

    [Fact]
    public void No_step_is_wasted_once_the_node_knows_of_the_view()
    {
        Open();
        PutBoth("1").Finish();
        var both = PutBoth("2");

        both.Finish();

        Assert.Equal(
            "lock a, lock b, read views, read a, read b, image a, image b, prepare slot, prepare a, prepare b, commit, "
                + "settle a, settle b, open slot",
            string.Join(", ", both.Taken));
    }

    [Fact]
    public void The_steps_overlap_again_once_the_node_knows_that_the_view_is_closed()
    {
        var view = Open();
        PutBoth("1").Finish();
        Close(view).Finish();
        PutBoth("2").Finish();

        Assert.Contains("read b", PutBoth("3").Before("read views").Taken);
    }

    [Theory, InlineData("read views"), InlineData("read b"), InlineData("image a"), InlineData("veto")]
    public void The_slots_ballot_waits_for_no_other_step(string step)
    {
        Open();
        Coordinator.Misses = key => step == "veto" && key.Equals(HiddenKeys.Views);

        var both = PutBoth("1").Before(step);

        Assert.Equal("", Ring.Prepared);
        Assert.Equal("a=1 b=1", both.Finish());
    }

    [Fact]
    public void Nor_does_it_wait_for_a_rival()
    {
        var checking = Begin(Check("b", "0"), Put("a", "1")).Before("lock a");
        Other.Transact(Put("b", "1")).After("lock b");
        Ring.Prepares.Clear();

        checking.Before("read slot");

        Assert.Single(Ring.Prepares);
        Assert.Equal("", Ring.Prepared);
    }

    [Fact]
    public void An_answer_that_needs_no_commit_does_not_wait_for_the_slots_promises()
    {
        Begin(Put("lease", "mine") with { TimeToLive = 1000 }).Finish();
        var fenced = Begin(Check("lease", "mine"), Put("a", "1")).Before("lock a");
        Ring.Now += TimeSpan.FromSeconds(1);

        fenced.Before("prepare slot");

        Assert.IsType<TransactionRefused>(fenced.Reply);
    }

    [Fact]
    public void The_cleanup_reopens_the_slot_with_the_ballot_that_it_would_have_to_wait_for()
    {
        var both = PutBoth("1").After("lock b");
        Write("a", "plain");

        both.Before("prepare slot");

        Assert.Equal(Permit.Granted, Assert.Single(Ring.Prepares).Permit);
        Assert.Equal("a=1 b=1", both.Finish());
        AssertClean();
    }

    [Fact]
    public void If_that_ballot_fails_another_one_reopens_the_slot()
    {
        var both = PutBoth("1").After("lock b").FailFirst("read b").Fail("prepare slot");

        Assert.Equal("not applied", both.Finish());

        Assert.Equal(["open slot", "settle a", "settle b"], both.Taken.TakeLast(3));
    }

    [Theory, InlineData("prepare slot"), InlineData("commit")]
    public void A_failed_commit_releases_the_keys_before_the_cleanup(string step)
    {
        var both = PutBoth("1").Fail(step).Before("open slot");

        Assert.Equal(("", "not applied"), (Ring.Prepared, both.Finish()));
        Assert.Equal("a=0 b=0", LocalRows);
    }

    [Fact]
    public void A_failure_of_the_slots_prepare_is_forgotten_by_the_time_of_the_commit()
    {
        var both = PutBoth("1").After("lock b").FailFirst("prepare slot");

        Assert.Equal("a=1 b=1", both.Finish());
    }

    [Fact]
    public void So_is_that_of_a_keys_prepare()
    {
        var both = PutBoth("1").After("prepare slot").FailFirst("prepare a");

        Assert.Equal(("a=1 b=1", "a=1 b=1"), (both.Finish(), LocalRows));
    }

    [Fact]
    public void A_key_that_is_no_longer_prepared_is_settled_by_a_new_ballot()
    {
        var both = PutBoth("1").Before("commit");

        Ring.Prepares[^1].Withdraw();

        Assert.Equal(("a=1 b=1", "a=1 b=1"), (both.Finish(), LocalRows));
        AssertClean();
    }

    [Theory, InlineData(true), InlineData(false)]
    public void No_key_is_prepared_if_a_new_or_an_old_value_is_large(bool isNew)
    {
        var large = new string('x', MemoryBudget.SmallValue + 1);
        Write("a", isNew ? "0" : large);

        Begin(Put("a", isNew ? large : "1"), Put("b", "1")).Before("commit");

        Assert.Equal("", Ring.Prepared);
    }

    [Fact]
    public void An_abort_that_the_prepare_finds_costs_no_further_ballot()
    {
        var both = PutBoth("1").Before("lock b");
        Assert.Equal("a=0", Read("a").Finish());

        Assert.Equal("a=1 b=1", both.Finish());

        Assert.Single(both.Taken, "commit");
    }

    [Fact]
    public void Transactions_without_writes_and_retries_with_a_pivot_prepare_nothing()
    {
        var both = PutBoth("1").After("lock b");
        Write("a", "plain");
        both.Before("open slot");
        Ring.Prepares.Clear();

        Assert.Equal(("a=1 b=1", "a=1 b=1"), (both.Finish(), Audit().Finish()));

        Assert.Empty(Ring.Prepares);
    }
}
