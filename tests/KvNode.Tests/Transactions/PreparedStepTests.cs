using KvMessages;
using KvNode.Transactions;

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
        both.Before("commit");
        Assert.Equal("a b", Ring.Prepared);

        both.After("commit");

        Assert.Equal("", Ring.Prepared);
        Assert.Equal("a=1 b=1", both.Finish());
    }

    [Fact]
    public void The_keys_are_verified_while_the_views_are_read()
    {
        var both = PutBoth("1").Before("read views");

        Assert.Equal(["read a", "read b"], both.Taken.TakeLast(2));
    }

    [Theory, InlineData("", 2), InlineData("a", 2), InlineData("other", 1)]
    public void They_are_verified_again_only_for_a_view_of_one_of_them(string prefix, int reads)
    {
        Open(prefix);
        var both = PutBoth("1");

        both.Finish();

        Assert.Equal(reads, both.Taken.Count(step => step == "read b"));
    }

    [Theory, InlineData("read views"), InlineData("read b"), InlineData("commit")]
    public void A_failure_releases_them_before_the_cleanup(string step)
    {
        PutBoth("1").Fail(step).Before("open slot");

        Assert.Equal("", Ring.Prepared);
    }

    [Fact]
    public void So_does_a_lost_intent()
    {
        var both = PutBoth("1").After("lock b");
        Write("a", "plain");

        both.Before("open slot");

        Assert.Equal("", Ring.Prepared);
    }

    [Fact]
    public void No_key_is_settled_before_the_commit_has_succeeded()
    {
        var both = PutBoth("1").Before("commit");

        Assert.Equal("a=0 b=0", LocalRows);
        Assert.Equal("not applied", both.Fail("commit").Finish());
        Assert.Equal("a=0 b=0", LocalRows);
    }

    [Fact]
    public void The_slot_is_released_before_the_transaction_waits_for_a_rival()
    {
        var checking = Begin(Check("b", "0"), Put("a", "1")).Before("lock a");
        Other.Transact(Put("b", "1")).After("lock b");
        Ring.Prepares.Clear();

        checking.Before("read slot");

        Assert.Single(Ring.Prepares);
        Assert.Equal("", Ring.Prepared);
    }

    [Theory, InlineData("image a"), InlineData("veto")]
    public void The_slot_is_released_before_further_ballots(string step)
    {
        Open();
        Coordinator.Misses = key => step == "veto" && key.Equals(HiddenKeys.Views);

        PutBoth("1").Before(step);

        Assert.Equal("", Ring.Prepared);
    }

    [Fact]
    public void A_commit_that_is_no_longer_prepared_takes_a_new_ballot_and_prepares_no_keys()
    {
        var both = PutBoth("1").After("lock b");
        Assert.Single(Ring.Prepares).Withdraw();

        both.Before("commit");

        Assert.Equal("", Ring.Prepared);
        Assert.Equal("a=1 b=1", both.Finish());
        AssertClean();
    }

    [Fact]
    public void A_key_that_is_no_longer_prepared_is_settled_by_a_new_ballot()
    {
        var both = PutBoth("1").Before("commit");

        Ring.Prepares[^1].Withdraw();

        Assert.Equal(("a=1 b=1", "a=1 b=1"), (both.Finish(), LocalRows));
        AssertClean();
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

    [Theory, InlineData(1, 0), InlineData(2, 1), InlineData(5, 2)]
    public void Early_prepares_leave_room_for_the_steps_that_they_wait_for(int limit, int early)
    {
        var limiter = new StepLimiter(limit);

        Assert.Equal(early, Enumerable.Range(0, limit).Count(_ => limiter.TryEnterEarly()));
        Assert.True(limiter.TryEnter());
    }
}
