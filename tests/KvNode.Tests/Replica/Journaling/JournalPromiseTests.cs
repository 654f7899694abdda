using KvMessages;
using KvNode.Replica;
using KvNode.Replica.Journaling;
using KvNode.Replica.Partitions;
using KvNode.Tests.Storage;

namespace KvNode.Tests.Replica.Journaling;

/// <summary>Only the journal keeps a promise. Its events and the state outlive each restart.</summary>
public sealed class JournalPromiseTests() : ActorTest(TestConfig.LocalInMemory)
{
    private static readonly Entry Value = Samples.Put("k", 10);
    private static readonly Entry Promise = Entry.Promise(Value.Key, Value.Version);

    private readonly MemoryState _state = new();
    private OpenPromises _promises = new();
    private IActorRef? _journal;

    [Fact]
    public void An_open_promise_is_there_after_a_restart_and_a_closed_one_is_not()
    {
        Restart();
        Write(Promise);
        Write(Samples.Put("other", 11));

        Restart();
        Assert.Equal(Promise.Version, _promises.Of(Promise.Key)?.Ballot);
        Write(Value);

        Restart();
        Assert.Equal(0, _promises.Count);
    }

    [Fact]
    public void An_open_promise_outlives_trims_without_holding_them_up()
    {
        Restart();
        Write(Promise);
        var first = _promises.Of(Promise.Key)!.SequenceNr;

        for (var flush = 0; flush < 3; flush++)
        {
            _journal!.Tell(new FlushNow(), TestActor);
            ExpectMsg<FlushDone>();
            Write(Samples.Put("other", 11 + flush));
        }

        Restart();
        Assert.Equal(Promise.Version, _promises.Of(Promise.Key)?.Ballot);
        Assert.True(_promises.Of(Promise.Key)!.SequenceNr > first);
    }

    [Fact]
    public void Neither_a_purge_nor_a_higher_ballot_closes_a_promise()
    {
        _promises.Record([Promise], 1);
        var open = _promises.Of(Promise.Key)!;

        _promises.Record([Samples.Purge("k", 12), Entry.Promise(Value.Key, Samples.Put("k", 13).Version), Value], 2);
        Assert.True(_promises.IsStillOpen(open));

        _promises.Record([Samples.Put("k", 13), Entry.Promise(Value.Key, Samples.Put("k", 14).Version)], 3);
        Assert.False(_promises.IsStillOpen(open));
    }

    [Fact]
    public void Ballots_that_are_forgotten_count_for_every_key()
    {
        var ballots = new PromisedBallots(Version.None, capacity: 4);
        for (var key = 1; key <= 4; key++)
            ballots.Add(Key.Of($"k{key}"), new Version((ulong)(10 + key)));
        Assert.False(ballots.MayBeAbove(Key.Of("other"), new Version(1)));

        ballots.Add(Key.Of("more"), new Version(500));

        Assert.True(ballots.MayBeAbove(Key.Of("k1"), new Version(10)));
        Assert.False(ballots.MayBeAbove(Key.Of("k1"), new Version(11)));
        Assert.True(ballots.MayBeAbove(Key.Of("k2"), new Version(11)));
    }

    private void Write(Entry entry)
    {
        _journal!.Take(TestStore.Write(entry, TestActor));
        ExpectMsg<CommittedWrites>();
    }

    private void Restart()
    {
        if (_journal is not null)
        {
            Watch(_journal);
            Sys.Stop(_journal);
            ExpectTerminated(_journal);
        }

        var (node, promises, recovered) = (TestNode.In(Sys), _promises = new(), new TaskCompletionSource());
        var before = _state.Mark.SequenceNr;
        _journal = Sys.ActorOf(Props.Create(() =>
            new Journal(node, _state, promises, Samples.Settings, Samples.Progress(), recovered, Sys.Scheduler)));
        // Each start writes an empty event, which the next one must not meet half done.
        AwaitCondition(() => recovered.Task.IsCompletedSuccessfully && _state.Mark.SequenceNr > before);
    }
}
