using Akka.Configuration;
using Akka.TestKit;
using KvNode.Replica.Journaling;
using KvNode.Storage;

namespace KvNode.Tests.Replica.Journaling;

/// <summary>Time stands still unless the test advances it, and the syncer runs on the test's thread.</summary>
public sealed class JournalSyncerTests() : ActorTest(StillTime)
{
    private static readonly Config StillTime = ConfigurationFactory
        .ParseString("akka.scheduler.implementation = \"Akka.TestKit.TestScheduler, Akka.TestKit\"")
        .WithFallback(TestConfig.Local);

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    private readonly MemoryState _state = new();
    private readonly HeldAnswers _answers = new();
    private Action? _duringSync;
    private int _syncs;

    [Fact]
    public void It_syncs_once_an_interval_but_only_after_commits()
    {
        Start();
        Assert.Equal(1, SyncsOfTick());
        Assert.Equal(0, SyncsOfTick());

        Commit();
        Commit();

        Assert.Equal(1, SyncsOfTick());
        Assert.Equal(0, SyncsOfTick());
    }

    [Fact]
    public void A_commit_during_a_sync_triggers_another_sync()
    {
        Start();
        _duringSync = Commit;
        SyncsOfTick();

        Assert.Equal(1, SyncsOfTick());
    }

    [Fact]
    public void It_syncs_when_the_node_stops()
    {
        var syncer = Start();
        SyncsOfTick();
        Commit();

        Watch(syncer);
        Sys.Stop(syncer);

        ExpectTerminated(syncer);
        Assert.Equal(2, _syncs);
    }

    [Fact]
    public void A_database_that_cannot_be_reached_is_asked_again()
    {
        Start();
        _duringSync = () => throw new EntryTableException("no server");
        EventFilter.Error(contains: "cannot sync the journal").ExpectOne(() => SyncsOfTick());
        _duringSync = null;

        Assert.Equal(1, SyncsOfTick());
        Assert.Equal(0, SyncsOfTick());
    }

    [Fact]
    public async Task A_failed_sync_ends_the_node_and_no_later_one_hides_it()
    {
        Start();
        _duringSync = () =>
        {
            Commit();
            throw new SyncFailedException("I/O error");
        };

        SyncsOfTick();

        await Sys.WhenTerminated.WaitAsync(RemainingOrDefault);
        Assert.Equal(1, _syncs);
    }

    [Fact]
    public void Held_answers_share_a_sync_and_one_that_comes_meanwhile_waits_for_the_next()
    {
        var syncer = Start();
        _answers.Add("first", TestActor, null);
        _answers.Add("second", TestActor, null);
        _duringSync = () => _answers.Add("late", TestActor, null);

        syncer.Tell(new JournalSyncer.AnswerHeld(), TestActor);

        Assert.Equal(["first", "second"], ReceiveN(2));
        Assert.Equal(1, _syncs);
        Assert.Equal(1, _answers.Count);
    }

    [Fact]
    public void A_held_answer_becomes_a_failure_if_the_sync_fails()
    {
        Start();
        _answers.Add("stored", TestActor, null);
        _duringSync = () => throw new EntryTableException("no server");

        EventFilter.Error(contains: "cannot sync the journal").ExpectOne(() => SyncsOfTick());
        _duringSync = null;

        Assert.Equal("no server", ExpectMsg<ReplicaFailed>().Reason);
    }

    private IActorRef Start()
    {
        var node = TestNode.In(Sys);
        var sync = Sync;
        var props = Props.Create(() => new JournalSyncer(node, _state, sync, _answers, Interval));
        return ActorOfAsTestActorRef<JournalSyncer>(props);
    }

    private bool Sync()
    {
        _syncs++;
        _duringSync?.Invoke();
        return true;
    }

    private void Commit() => _state.Apply([], _state.Mark.SequenceNr + 1);

    private int SyncsOfTick()
    {
        var before = _syncs;
        ((TestScheduler)Sys.Scheduler).Advance(Interval);
        return _syncs - before;
    }
}
