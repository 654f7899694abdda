using KvNode.Replica;
using KvNode.Replica.Journaling;
using KvNode.Tests.Storage;

namespace KvNode.Tests.Replica.Journaling;

public sealed class SealedJournalTests() : ActorTest(TestConfig.LocalInMemory)
{
    [Fact]
    public void A_commit_beyond_the_seal_is_not_acknowledged()
    {
        var (node, progress, recovered) = (TestNode.In(Sys), Samples.Progress(), new TaskCompletionSource());
        var (state, settings) = (new MemoryState(), Samples.Settings with { Fsync = true });
        var journal = Sys.ActorOf(Props.Create(() =>
            new Journal(node, state, new OpenPromises(), settings, progress, recovered, Sys.Scheduler)));
        AwaitCondition(() => recovered.Task.IsCompletedSuccessfully);
        journal.Take(TestStore.Write(Samples.Put("before", 1), TestActor));
        ExpectMsg<CommittedWrites>();

        var end = progress.Seal();
        Assert.Equal(state.Mark.SequenceNr, end.Event);
        journal.Take(TestStore.Write(Samples.Put("after", 2), TestActor));
        AwaitCondition(() => end.IsBefore(progress.Durable));
        journal.Tell(PoisonPill.Instance, ActorRefs.NoSender);

        ExpectMsg<JournalRefusal>();
    }
}
