using Akka.Configuration;
using Akka.TestKit;
using KvNode.Replica;
using KvNode.Replica.Journaling;

namespace KvNode.Tests.Replica.Journaling;

/// <summary>A trim of three batches. Time stands still unless the test advances it.</summary>
public sealed class JournalTrimTests() : ActorTest(StillTime)
{
    private const int Events = 600;

    private static readonly Config StillTime = ConfigurationFactory
        .ParseString("akka.scheduler.implementation = \"Akka.TestKit.TestScheduler, Akka.TestKit\"")
        .WithFallback(TestConfig.LocalInMemory);

    private readonly MemoryState _state = new();

    [Fact]
    public void A_trim_pauses_for_writes_but_stays_ten_times_as_fast_as_they_come()
    {
        var log = BeginTrim();

        Commit(log, 50);

        ExpectMsg<LogTrimmed>();
    }

    [Fact]
    public void A_paused_trim_goes_on_when_the_writes_have_ended()
    {
        Commit(BeginTrim(), 1);

        AwaitCondition(() =>
        {
            ((TestScheduler)Sys.Scheduler).Advance(TimeSpan.FromMilliseconds(100));
            return HasMessages;
        });

        ExpectMsg<LogTrimmed>();
    }

    [Fact]
    public void A_trim_does_not_pause_when_a_flush_was_asked_for()
    {
        var log = BeginTrim();
        Commit(log, 1);

        log.Tell(new FlushNow(), TestActor);

        ExpectMsg<LogTrimmed>();
    }

    [Fact]
    public void A_trim_does_not_pause_when_the_next_flush_is_due()
    {
        _state.IsFlushDue = true;

        BeginTrim();

        ExpectMsg<LogTrimmed>();
    }

    private IActorRef BeginTrim()
    {
        var log = ChildActorOf(
            Props.Create(() => new JournalLog(_state, new OpenPromises(), false, Storage.Samples.Progress())));
        ExpectMsg<LogRecovered>();
        ExpectMsg<LogWritten>();
        Commit(log, Events);
        log.Tell(new TrimLog(Events), TestActor);
        return log;
    }

    /// <summary>Fails if the trim ends meanwhile.</summary>
    private void Commit(IActorRef log, int events)
    {
        for (var i = 0; i < events; i++)
        {
            log.Tell(new EntryGroup([]), TestActor);
            ExpectMsg<GroupCommitted>();
        }
    }
}
