namespace KvNode.Tests.Transactions;

/// <summary>A retry takes the key that has failed it once, after all other intents, and does not verify it.</summary>
public sealed class PivotTests : ViewStoryTest
{
    [Fact]
    public void A_plain_write_after_the_pivot_does_not_fail_a_writer()
    {
        var both = RetryWithPivotA().After("lock a");

        Write("a", "later");

        Assert.Equal(("a=1 b=1", "a=later b=1"), (both.Finish(), LocalRows));
        Assert.Single(Ring.Events);
        Assert.DoesNotContain("settle a", both.Taken);
        AssertClean();
    }

    [Fact]
    public void A_key_is_the_pivot_of_newcomers_for_as_long_as_it_stays_busy()
    {
        var both = Request(Put("a", "1"), Put("b", "1"));
        var crowd = Together(both);
        var first = crowd.Start().After("lock a");
        Write("a", "plain");
        first.After("lock a");
        Write("a", "plain");
        first.Finish();

        Assert.Equal("lock b, read views, lock a", FirstSteps());
        Assert.Equal("lock a, lock b, read views", FirstSteps());
        AssertClean();

        string FirstSteps()
        {
            var next = crowd.With(both).Start();
            next.Finish();
            return string.Join(", ", next.Taken.Take(3));
        }
    }

    [Fact]
    public void A_reader_passes_one_busy_key_without_a_ballot()
    {
        var audit = Audit().Before("read b");
        Write("a", "1");
        audit.After("read b").After("read b").After("read b").After("read a");

        Write("a", "later");

        Assert.Equal("a=1 b=0", audit.Finish());
        Assert.Equal("read b, read a, read b", string.Join(", ", audit.Taken.Skip(4)));
    }

    [Fact]
    public void No_plain_write_follows_the_pivot_if_a_later_one_precedes_another_intent()
    {
        var both = RetryWithPivotA().Before("lock b");
        Write("a", "earlier");
        Write("b", "later");

        both.Finish();

        Assert.Equal("a=1 b=1", LocalRows);
    }

    [Fact]
    public void A_view_that_opens_before_the_pivot_is_locked_gets_its_images()
    {
        var both = RetryWithPivotA().Before("lock a");
        var view = Open();
        Assert.Equal("a=plain", Page(view, "a").Finish());

        both.Finish();

        Assert.Equal("b=0", Page(view, "b").Finish());
    }

    [Fact]
    public void Neither_a_renewed_view_nor_a_new_one_of_other_keys_fails_a_retry()
    {
        var view = Open();
        var both = RetryWithPivotA().Before("lock a");
        Ring.Now += TimeSpan.FromMilliseconds(10);
        Renew(view).Finish();
        Open("other/");

        Assert.Equal("a=1 b=1", both.Finish());
        Assert.Single(Ring.Events);
    }

    [Fact]
    public void A_lease_that_expires_while_the_pivot_is_taken_guards_nothing()
    {
        Begin(Put("lease", "mine") with { TimeToLive = 1000 }).Finish();
        var fenced = Begin(Check("lease", "mine"), Put("a", "1")).After("lock a");
        Write("a", "plain");
        fenced.Before("lock a");

        Ring.Now += TimeSpan.FromSeconds(1);
        Write("a", "successor");

        Assert.Equal(("refused by 0", "a=successor b=0"), (fenced.Finish(), LocalRows));
    }

    /// <summary>Puts both keys, and has lost its first intent on <c>a</c>.</summary>
    private Procedure RetryWithPivotA()
    {
        var both = PutBoth("1").After("lock a");
        Write("a", "plain");
        return both;
    }
}
