using KvNode.Runtime;
using KvNode.Storage;
using KvPlatform.Loops;

namespace KvNode.Tests.Runtime;

public sealed class JournalThreadsTests : LoopTest
{
    private static readonly Func<object> Where = () => Thread.CurrentThread.Name ?? "unnamed";

    [Fact]
    public async Task A_hung_commit_does_not_silence_the_journals_actors()
    {
        using var disk = new ManualResetEventSlim();
        var commit = Write(() => disk.Wait(Eventually.Patience) ? Where() : "timed out");

        StartInJournal().Tell(Where, TestActor);

        await ExpectMsgAsync("journal");
        disk.Set();
        Assert.Equal("journal writer", await commit);
    }

    [Fact]
    public void An_actor_that_a_commit_wakes_runs_on_the_journals_thread()
    {
        var resequencer = Sys.ActorOf(Props.Create<Runner>());
        var test = TestActor;

        // An actor that has not yet ended its turn takes the message where it is.
        AwaitAssert(() =>
        {
            var earlier = new TaskCompletionSource();
            _ = ReportAsync(JournalThreads.WriteAfter(NodeLoops.Of(Sys), earlier.Task, () => 0, default));
            earlier.SetResult();
            Assert.Equal("journal", ExpectMsg<string>());
        });

        async Task ReportAsync(Task commit)
        {
            await commit.WaitAsync(Eventually.Patience).ConfigureAwait(false);
            resequencer.Tell(Where, test);
        }
    }

    [Fact]
    public void The_next_commit_can_begin_before_the_last_one_is_applied()
    {
        var (journal, log) = (StartInJournal(), StartInJournal());
        var test = TestActor;
        log.Tell(Where, test);
        ExpectMsg("journal");

        journal.Tell(() =>
        {
            log.Tell(() => (object)"committing", test);
            NodeLoops.Of(Sys).Journal!.Actors.RunQueued();
            return (object)"applied";
        });

        ExpectMsg("committing");
        ExpectMsg("applied");
        Assert.Equal(journal, LastSender);
    }

    [Fact]
    public async Task They_are_no_loops_for_other_work() => Assert.Null(await Write(() => Loop.Current));

    private Task<T> Write<T>(Func<T> call) =>
        JournalThreads.WriteAfter(NodeLoops.Of(Sys), Task.CompletedTask, call, CancellationToken.None);

    private IActorRef StartInJournal() =>
        Sys.ActorOf(Props.Create<Runner>().WithDispatcher(StorageDispatchers.Journal));
}
