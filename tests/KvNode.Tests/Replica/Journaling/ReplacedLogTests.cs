using KvMessages;
using KvNode.Replica;
using KvNode.Replica.Journaling;
using KvNode.Tests.Storage;

namespace KvNode.Tests.Replica.Journaling;

/// <summary>The state is at event 2, and a crash has taken both events from the log.</summary>
public sealed class ReplacedLogTests() : ActorTest(TestConfig.LocalInMemory)
{
    /// <summary>Akka.Persistence refuses to delete beyond the last event, so the new log must get as far.</summary>
    private const int Lost = 2;

    private readonly MemoryState _state = new();

    [Fact]
    public void A_flush_that_began_before_the_log_was_replaced_trims_nothing_of_the_new_one()
    {
        for (var number = 1; number <= Lost; number++)
            _state.Apply([], number);
        using var flushing = new ManualResetEventSlim();
        _state.BeforeFlush = () => flushing.Wait(TimeSpan.FromSeconds(20));
        var (node, recovered) = (TestNode.In(Sys), new TaskCompletionSource());
        var settings = Samples.Settings with { Fsync = false };
        var progress = Storage.Samples.Progress();
        var journal = Sys.ActorOf(Props.Create(() =>
            new Journal(node, _state, new OpenPromises(), settings, progress, recovered, Sys.Scheduler)));
        AwaitCondition(() => recovered.Task.IsCompletedSuccessfully);
        journal.Take(TestStore.Write(Samples.Put("k", 1), TestActor));
        ExpectMsg<CommittedWrites>();

        journal.Tell(new TrimLog(Lost), TestActor);
        ExpectMsg<LogTrimmed>();

        var successor = new MemoryState();
        successor.BeginJournal(0);
        ChildActorOf(
            Props.Create(() => new JournalLog(successor, new OpenPromises(), false, Storage.Samples.Progress())));
        Assert.Equal(1, ExpectMsg<LogRecovered>().Entries);
        flushing.Set();
        AwaitCondition(() => _state.Flushed > 0);
    }

    [Fact]
    public void The_new_log_repeats_the_open_promises_of_the_old_one()
    {
        var promise = Entry.Promise(Key.Of("k"), Version.Of(5, 0, 0));
        var old = Open(new OpenPromises());
        ExpectMsg<LogRecovered>();
        ExpectMsg<LogWritten>();
        old.Tell(new EntryGroup([promise]), TestActor);
        var end = ExpectMsg<GroupCommitted>().SequenceNr;
        for (var number = 1; number <= end + Lost; number++)
            _state.Apply([], number);
        var afterPowerLoss = new OpenPromises();
        Open(afterPowerLoss);
        ExpectMsg<LogReplaced>();
        Open(afterPowerLoss);
        ExpectMsg<LogRecovered>();
        var first = ExpectMsg<LogWritten>().SequenceNr;

        var afterRestart = new OpenPromises();
        Open(afterRestart);
        ExpectMsg<LogRecovered>();

        Assert.Equal(promise.Version, afterRestart.Of(promise.Key)?.Ballot);
        Assert.Equal(first, afterPowerLoss.Of(promise.Key)?.SequenceNr);
    }

    private IActorRef Open(OpenPromises promises) =>
        ChildActorOf(Props.Create(() => new JournalLog(_state, promises, true, Storage.Samples.Progress())));
}
