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

    [Theory]
    [InlineData(TransactionVerb.Put, true, true)]
    [InlineData(TransactionVerb.Delete, true, true)]
    [InlineData(TransactionVerb.Check, true, true)]
    [InlineData(TransactionVerb.Get, true, true)]
    [InlineData(TransactionVerb.Put, false, false)]
    [InlineData(TransactionVerb.Add, false, false)]
    [InlineData(TransactionVerb.Get, false, false)]
    internal void Only_a_condition_of_absence_waits_for_a_value_that_has_expired_early(
        TransactionVerb verb, bool needsAbsence, bool isDelayed)
    {
        Begin(Put("a", "1") with { TimeToLive = 1000 }).Finish();
        Ring.Now += TimeSpan.FromSeconds(2);
        Ring.TimeLeft = TimeSpan.FromSeconds(5);
        var operation = new TransactionOperation(verb, Key.Of("a"))
        {
            Condition = needsAbsence ? Condition.Absent : null,
        };

        var delayed = Begin(operation, Put("b", "1"));
        delayed.Finish();

        Assert.Equal(isDelayed, delayed.Reply is Unavailable { IsEarlyExpiry: true });
        Assert.Equal(isDelayed, LocalRows.EndsWith("b=0", StringComparison.Ordinal));
        // The value must still be there to delay the next one.
        Assert.True(!isDelayed || Ring.Row(Key.Of("a")) is { ExpiresAt: > 0, Intent: null });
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

    [Theory]
    [InlineData(100, "a=1 b=0")]
    [InlineData(101, "a=0 b=0")]
    public void A_transaction_is_refused_if_the_peers_time_shows_that_it_began_late(long heardAhead, string rows)
    {
        var put = Coordinator.Send(Request(Put("a", "1")) with { NotAfter = Ring.ExpiryTime + 100 }).Before("lock a");

        Ring.HeardAhead = heardAhead;
        Ring.Now += TimeSpan.FromSeconds(1);
        put.Finish();

        Assert.Equal((rows, rows == "a=0 b=0"), (LocalRows, put.Reply is Unavailable));
        AssertClean();
    }

    [Fact]
    public void An_add_does_not_build_on_a_counter_that_has_expired_by_the_peers_time()
    {
        Begin(Put("c", "100") with { TimeToLive = 1000 }).Finish();
        Ring.HeardAhead = 1600;

        Assert.Equal("c=1", Begin(Add("c", 1) with { TimeToLive = 600_000 }).Finish());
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
