using KvMessages;
using KvNode.Transactions.Rules;

namespace KvNode.Tests.Transactions;

/// <summary>What happens to a transaction's keys before it takes effect.</summary>
public sealed class VerificationTests : StoryTest
{
    [Fact]
    public void No_plain_write_follows_a_transaction_if_a_later_one_precedes_it()
    {
        var both = PutBoth("1").Before("lock b");
        Write("a", "earlier");
        Write("b", "later");

        both.Finish();

        Assert.Equal("a=1 b=1", Audit().Finish());
    }

    [Fact]
    public void The_values_that_are_read_have_coexisted()
    {
        var audit = Audit().Before("read b");

        PutBoth("1").Finish();

        Assert.Equal("a=1 b=1", audit.Finish());
    }

    [Fact]
    public void The_values_that_a_retry_has_locked_have_coexisted()
    {
        var audit = Other.Transact(Get("a"), Get("b"), Get("c")).After("read c");
        Write("a", "1");
        Write("c", "1");
        audit.Before("lock b");

        Write("a", "2");
        Write("b", "2");

        Assert.Equal("a=2 b=2 c=1", audit.Finish());
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_value_that_is_renamed_back_and_forth_is_never_missed(bool isPurged)
    {
        Ring.Grace = TimeSpan.FromSeconds(1);
        Rename("a", "b");
        var audit = Audit().Before("read b");
        Rename("b", "a");
        audit.Before("read a");
        Rename("a", "b");

        Assert.Equal("b=x", audit.Finish());

        void Rename(string from, string to)
        {
            Begin(Delete(from), Put(to, "x")).Finish();
            if (isPurged)
                Ring.Purge();
        }
    }

    [Fact]
    public void A_write_between_the_first_read_and_the_intent_is_not_lost()
    {
        var transfer = Begin(Put("b", "1"), Change("a", from: "0", to: "-1")).Before("lock a");

        var deposit = Write("a", "5");

        Assert.Equal("refused by 1", transfer.Finish());
        Assert.Equal(deposit, Assert.IsType<TransactionRefused>(transfer.Reply).Tag);
        Assert.Equal("a=5 b=0", LocalRows);
        AssertClean();
    }

    [Fact]
    public void A_lease_that_expires_before_the_verification_guards_nothing()
    {
        Begin(Put("lease", "mine") with { TimeToLive = 1000 }).Finish();
        var fenced = Begin(Check("lease", "mine"), Put("a", "1")).Before("lock a");

        Ring.Now += TimeSpan.FromSeconds(1);

        Assert.Equal("refused by 0", fenced.Finish());
        Assert.Null(Assert.IsType<TransactionRefused>(fenced.Reply).Tag);
        Assert.Equal("a=0 b=0", LocalRows);
    }

    [Fact]
    public void A_lease_that_is_renewed_meanwhile_is_not_judged_by_its_former_expiry()
    {
        var lease = new PutEntity(Key.Of("lease"), default, Patience, Texts.Bytes("mine"), null) { TimeToLive = 1000 };
        Ring.Apply(lease);
        var fenced = Begin(Check("lease", "mine"), Put("a", "1")).Before("lock a");

        Ring.Now += TimeSpan.FromMilliseconds(600);
        Ring.Apply(lease);
        Ring.Now += TimeSpan.FromMilliseconds(600);

        fenced.Finish();
        Assert.IsType<Committed>(fenced.Reply);
    }

    [Fact]
    public void Writers_wait_for_the_retry_of_a_reader_and_it_changes_no_tag()
    {
        var audit = Audit().After("read b");
        PutBoth("1").Finish();
        var tags = (TagOf("a"), TagOf("b"));
        audit.After("lock a");

        var writer = Begin(Put("a", "2")).Before("pause");

        Assert.Equal("a=1 b=1", audit.Finish());
        Assert.Equal(tags, (TagOf("a"), TagOf("b")));
        Assert.Equal("a=2", writer.Finish());
        Assert.Equal([TransactionEvent.Retry], Ring.Events);
        AssertClean();
    }

    [Fact]
    public void Below_the_level_a_reader_retries_without_raising_it_or_storing_anything()
    {
        Ring.UsesTransactions = false;
        var audit = Audit().Before("read b");
        Write("a", "1");

        Assert.Equal("a=1 b=0", audit.Finish());

        Assert.False(Ring.UsesTransactions);
        Assert.Equal(["read a", "read b"], audit.Taken.Distinct());
    }
}
