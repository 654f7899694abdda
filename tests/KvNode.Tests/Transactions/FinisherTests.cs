using Akka.Event;
using Akka.TestKit;
using KvMessages;
using KvNode.Ranges;
using KvNode.Replica;
using KvNode.Replica.Partitions;
using KvNode.Tests.Ballots;
using KvNode.Transactions;

namespace KvNode.Tests.Transactions;

/// <summary>The finisher, with real procedures and steps, on a node whose replicas the test plays.</summary>
public sealed class FinisherTests : BallotTest
{
    private static readonly TimeSpan Often = TimeSpan.FromMilliseconds(1);
    private static readonly TimeSpan Never = TimeSpan.FromHours(1);

    private readonly TestProbe _log;

    public FinisherTests()
    {
        _log = CreateTestProbe();
        Sys.EventStream.Subscribe(_log.Ref, typeof(Warning));
    }

    private TestProbe Own => Stage.ProbeOf("a:1");

    [Fact]
    public void Below_the_level_it_looks_for_nothing()
    {
        Start(Often);
        Own.ExpectNoMsg(Moment);

        RaiseLevel();

        Own.ExpectMsg<ScanPage>();
    }

    [Fact]
    public void A_series_of_failed_sweeps_is_logged_once()
    {
        RaiseLevel();
        Start(Often);

        AnswerScan(HiddenKeys.Images.Start, new ReplicaFailed("the first fault"));
        AnswerScan(HiddenKeys.Images.Start, new ReplicaFailed("the second fault"));
        AnswerScan(HiddenKeys.Images.Start, new ScannedPage([], Next: null) { Sizes = [] });
        AnswerScan(HiddenKeys.Images.Start, new ReplicaFailed("the third fault"));

        Assert.Contains("the first fault", _log.ExpectMsg<Warning>().ToString());
        Assert.Contains("the third fault", _log.ExpectMsg<Warning>().ToString());
    }

    [Fact]
    public void A_commit_that_may_be_left_is_logged()
    {
        RaiseLevel();
        Start(Never);

        AnswerScan(HiddenKeys.Slots.Start, new ReplicaFailed("no disk"));

        Assert.Matches("cannot finish committed transactions .* no disk", _log.ExpectMsg<Warning>().ToString());
    }

    [Fact]
    public void It_reads_the_keys_with_intents_that_the_sweeper_has_spared()
    {
        var finisher = Start(Never);
        finisher.Tell(new Identify(null), TestActor);
        ExpectMsg<ActorIdentity>();

        Sys.EventStream.Publish(new ExpiredIntents([Stage.Key]));

        Assert.Equal(Stage.Key, Own.ExpectMsg<ReadReplica>().Key);
    }

    private void RaiseLevel() =>
        Stage.Peers.Follow(HashRing.Of(BallotSamples.Conditional.AtLeast(RingLevel.Transactions)));

    private void AnswerScan(Key start, ReplicaReply reply)
    {
        Own.FishForMessage<ScanPage>(scan => scan.Start.Equals(start));
        Own.Reply(reply);
    }

    private IActorRef Start(TimeSpan sweepInterval)
    {
        var ranges = new RangeSource
        {
            Readers = new ReaderPool(new MemoryTable(), 1),
            Late = new LateRequests(new HandClock()),
            Settings = new RangeSettings(1, 1024, 1000, Never, Never, Never, Threads: 1),
            Slow = new SlowSources(),
            Rechecker = ActorRefs.Nobody,
        };
        var transactions = new TransactionContext(TestNode.In(Sys), Ballots, ranges, new RingGrace(own: null));
        return Sys.ActorOf(Props.Create(() => new Finisher(transactions, sweepInterval)));
    }
}
