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
        journal.Tell(TestStore.Write(Samples.Put("k", 1), TestActor), ActorRefs.NoSender);
        ExpectMsg<JournalWrite>();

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
}
