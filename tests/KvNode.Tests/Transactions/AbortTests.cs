using KvMessages;
using KvNode.Transactions.Rules;

namespace KvNode.Tests.Transactions;

/// <summary>When a request aborts the transaction that holds its key. This one stalls before its commit.</summary>
public sealed class AbortTests : StoryTest
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan Brief = TimeSpan.FromMilliseconds(100);

    private readonly Procedure _both;

    public AbortTests() => _both = PutBoth("1").Before("commit");

    [Theory]
    [InlineData(0, 1_500)]
    [InlineData(300, 5_000)]
    [InlineData(2_000, 25_000)]
    public void A_reader_aborts_only_after_a_second_and_eight_round_trips(int roundTripMs, int timeoutMs)
    {
        var roundTrip = TimeSpan.FromMilliseconds(roundTripMs);
        var get = Read(TimeSpan.FromMilliseconds(timeoutMs));

        PollUntil(get, roundTrip, Second + (8 * roundTrip));

        Assert.Empty(Ring.Events);
        Assert.Equal("a=0", get.After("open slot").Finish());
        Assert.Equal([TransactionEvent.Abort], Ring.Events);
    }

    [Fact]
    public void One_slow_read_of_the_slot_does_not_prolong_the_wait()
    {
        var get = Read(2 * Second).Before("read slot");
        Ring.Now += Second / 2;

        Assert.Equal("a=0", get.Finish());
    }

    [Fact]
    public void A_reader_with_a_short_timeout_fails_on_time_and_the_transaction_commits()
    {
        Assert.Equal(("not applied", Brief), (Read(Brief).Finish(), Ring.Now));

        var background = Background().Before("pause");
        Assert.Equal("a=1 b=1", _both.Finish());
        background.Finish();

        Assert.Empty(Ring.Events);
    }

    [Theory]
    [InlineData("get")]
    [InlineData("listing")]
    [InlineData(nameof(TransactionVerb.Get))]
    [InlineData(nameof(TransactionVerb.Put))]
    public void Any_request_that_runs_out_of_time_leaves_the_abort_to_the_background(string kind)
    {
        ClientRequest request = kind switch
        {
            "get" => new GetEntity(Key.Of("a"), default, Brief),
            "listing" => new RangeEntities(Key.Of("a"), null, 10, IsCluster: true, default, Brief),
            _ => new TransactionRequest([new(Enum.Parse<TransactionVerb>(kind), Key.Of("a"))], default, Brief),
        };
        Assert.Equal("not applied", Other.Send(request).Finish());

        Background().Finish();

        Assert.InRange(Ring.Now, Brief + Second, (2 * Brief) + Second);
        Assert.Equal([TransactionEvent.Abort], Ring.Events);
        Assert.Equal("a=0", Read(Brief).Finish());
    }

    [Fact]
    public void The_background_gets_the_time_that_slow_links_need_and_leaves_no_more_work_when_it_fails()
    {
        var get = Read(Patience);
        PollUntil(get, 2 * Second, 6 * Second);
        Assert.Equal("not applied", get.Fail("read slot").Finish());
        Assert.Equal(34 * Second, Assert.Single(Other.LeftToAbort).Value);

        Background().Fail("read slot").Finish();

        Assert.Empty(Other.LeftToAbort);
    }

    private Procedure Read(TimeSpan timeout) => Other.Send(new GetEntity(Key.Of("a"), default, timeout));

    /// <summary>Lets the reader wait as long as its next read of the slot would end before that time.</summary>
    private void PollUntil(Procedure get, TimeSpan roundTrip, TimeSpan until)
    {
        while (Ring.Now + roundTrip < until)
        {
            get.Before("read slot");
            Ring.Now += roundTrip;
            get.After("read slot").After("pause");
        }

        get.Before("read slot");
        Ring.Now += roundTrip;
    }

    private Procedure Background()
    {
        var (intent, timeout) = Assert.Single(Other.LeftToAbort);
        Other.LeftToAbort.Clear();
        return new Procedure(
            Other, (host, _) => new Outcomes(Registers.ForCleanup(host, timeout)).AbortIfStalledAsync(intent));
    }
}
