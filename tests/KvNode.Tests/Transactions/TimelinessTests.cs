using KvMessages;
using KvNode.Requests;

namespace KvNode.Tests.Transactions;

/// <summary>Transactions on a node whose ring time is in doubt, or past their deadline.</summary>
public sealed class TimelinessTests : StoryTest
{
    [Theory]
    [InlineData(null, 0)]
    [InlineData(1000L, 500)]
    public void Only_a_time_to_live_waits_for_the_end_of_a_doubt(long? timeToLive, int waited)
    {
        var began = Ring.ExpiryTime;
        Ring.DoubtUntil = TimeSpan.FromMilliseconds(500);

        var put = Begin(Put("a", "1") with { TimeToLive = timeToLive }).UntilAnswer();

        Assert.IsType<Committed>(put.Reply);
        Assert.Equal(waited, Ring.Now.TotalMilliseconds);
        Assert.Equal(began + waited + timeToLive, Ring.Row(Key.Of("a"))!.ExpiresAt);
    }

    [Fact]
    public void A_doubt_that_outlasts_the_timeout_applies_nothing()
    {
        Ring.DoubtUntil = 2 * Patience;

        var put = Begin(Put("a", "1") with { TimeToLive = 1000 });
        put.Finish();

        Assert.Equal(IWriteClock.Unchecked, Assert.IsType<Unavailable>(put.Reply).Detail);
        Assert.Equal("a=0 b=0", LocalRows);
    }

    [Fact]
    public void A_transaction_does_not_commit_once_its_client_has_given_up()
    {
        var put = Coordinator.Send(Request(Put("a", "1")) with { NotAfter = Ring.ExpiryTime + 100 }).Before("lock a");

        Ring.Now += TimeSpan.FromMilliseconds(101);
        put.Finish();

        Assert.Equal(IWriteClock.TooLate, Assert.IsType<Unavailable>(put.Reply).Detail);
        Assert.Equal("a=0 b=0", LocalRows);
        AssertClean();
    }

    [Fact]
    public void A_slow_read_does_not_refuse_a_check_of_a_lease_that_was_renewed_in_time()
    {
        var lease = new PutEntity(Key.Of("lease"), default, Patience, Texts.Bytes("mine"), null) { TimeToLive = 1000 };
        Ring.Apply(lease);

        var check = Begin(Check("lease", "mine")).AnswerLate("read lease", () =>
        {
            Ring.Now += TimeSpan.FromMilliseconds(600);
            Ring.Apply(lease);
            Ring.Now += TimeSpan.FromMilliseconds(600);
        });
        check.Finish();

        Assert.IsType<Committed>(check.Reply);
    }
}
