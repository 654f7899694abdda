using KvMessages;
using KvNode.Replica;
using KvNode.Replica.Journaling;

namespace KvNode.Tests.Replica.Partitions;

public sealed class PartitionReplicaTests : PartitionTest
{
    [Fact]
    public void An_entry_is_acknowledged_and_then_read()
    {
        var replica = Start();

        Assert.Equal(new Journaled(Value(5).Version), Write(replica, Value(5)));

        Assert.Equal(Value(5), Read(replica));
    }

    [Fact]
    public void A_key_that_was_never_written_is_read_as_absent() => Assert.Null(Read(Start()));

    [Fact]
    public void An_older_entry_is_superseded()
    {
        var replica = Start();
        Write(replica, Value(5));

        Assert.Equal(new Superseded(Value(5).Version) { IsOverwritten = true }, Write(replica, Value(4)));
    }

    [Fact]
    public void An_entry_that_is_held_already_is_acknowledged_again()
    {
        var replica = Start();
        Write(replica, Value(5));

        Assert.Equal(new Journaled(Value(5).Version), Write(replica, Value(5)));
    }

    [Fact]
    public void Entries_in_flight_are_measured_against_each_other_and_each_asker_gets_its_own_answer()
    {
        var journal = CreateTestProbe();
        var replica = Start(journal);
        var askers = Enumerable.Range(0, 4).Select(_ => CreateTestProbe()).ToArray();

        replica.Tell(new WriteReplica(Value(7)), askers[0].Ref);
        replica.Tell(new WriteReplica(Value(6)), askers[1].Ref);
        replica.Tell(new WriteReplica(Value(7)), askers[2].Ref);
        replica.Tell(new WriteReplica(Value(8)), askers[3].Ref);
        var writes = new[] { journal.ExpectMsg<JournalWrite>(), journal.ExpectMsg<JournalWrite>() };

        Journal.Take(writes[0]);
        askers[0].ExpectMsg(new Journaled(Value(7).Version));
        askers[1].ExpectMsg(new Superseded(Value(7).Version) { IsOverwritten = true });
        askers[2].ExpectMsg(new Journaled(Value(7).Version));

        Journal.Take(writes[1]);
        askers[3].ExpectMsg(new Journaled(Value(8).Version));
        Assert.Equal(Value(8), Read(replica));
    }

    [Fact]
    public void A_version_too_far_ahead_is_refused_and_not_stored()
    {
        var replica = Start();
        var ahead = Version.Of(TimeProvider.System.GetUtcNow().ToUnixTimeMilliseconds() + 3_600_000, 0, 0);

        var refusal = Assert.IsType<ReplicaFailed>(Write(replica, Entry.Tombstone(Key, ahead)));

        Assert.Contains("too far ahead", refusal.Reason);
        Assert.Null(Read(replica));
    }

    [Fact]
    public void The_clock_moves_past_what_is_written_to_the_replica()
    {
        var seen = Version.Of(TimeProvider.System.GetUtcNow().ToUnixTimeMilliseconds() + 30_000, 0, 0);

        Write(Start(), Entry.Tombstone(Key, seen));

        Assert.True(Clock.TryNext(out var next));
        Assert.True(next > seen);
    }

    [Fact]
    public void What_cannot_be_looked_up_at_once_is_asked_again_and_then_answered()
    {
        var replica = Start();
        Write(replica, Value(5));
        State.IsSlow = true;

        replica.Tell(new ReadReplica(Key), TestActor);
        AwaitCondition(() => State.Loading.Count == 1);
        var (request, asker, waiting) = State.Loading.Dequeue();
        waiting.Tell(request, asker);

        Assert.Equal(Value(5), ExpectMsg<Held>().Entry);
    }

    [Fact]
    public void The_writes_of_a_list_reach_the_journal_together_and_one_that_waits_holds_back_no_other()
    {
        var journal = CreateTestProbe();
        var replica = Sys.ActorOf(Replicas.Props(Clock, TestStore.Of(State, journal), _ => default, new(default)));
        WriteReplica first = new(Value(5)), second = new(Entry.Tombstone(Key.Of("other"), Value(5).Version));
        var waiting = CreateTestProbe();

        replica.Tell(new RequestList([(first, waiting), (first, waiting), (second, TestActor)]));

        var writes = journal.ExpectMsg<JournalWrites>().Writes;
        Assert.Equal([first.Entry, second.Entry], writes.Select(write => write.Entry));
        replica.Commit(writes[1]);
        ExpectMsg<Journaled>();
    }

    [Fact]
    public void A_request_that_throws_does_not_lose_the_rest_of_its_list()
    {
        var replica = Start();
        State.AfterLookup = () =>
        {
            State.AfterLookup = null;
            throw new InvalidOperationException("a bug");
        };
        var list = new RequestList([(new ReadReplica(Key), ActorRefs.Nobody), (new ReadReplica(Key), TestActor)]);

        EventFilter.Exception<InvalidOperationException>("a bug").ExpectOne(() => replica.Tell(list));

        ExpectMsg(new Held(null));
    }

    [Fact]
    public void When_the_actor_stops_all_waiting_requests_fail_and_all_begun_writes_reach_the_journal()
    {
        var journal = CreateTestProbe();
        var replica = Start(journal);
        Entry[] entries = [Value(5), Entry.Tombstone(Key.Of("other"), Value(5).Version)];
        Assert.NotEqual(entries[0].Key.Partition, entries[1].Key.Partition);
        foreach (var entry in entries)
        {
            replica.Tell(new WriteReplica(entry), ActorRefs.Nobody);
            replica.Tell(new WriteReplica(entry), TestActor);
        }

        replica.Tell(PoisonPill.Instance);

        foreach (var entry in entries)
        {
            ExpectMsg(new ReplicaFailed("the replica has stopped"));
            Assert.Equal(entry, journal.ExpectMsg<JournalWrite>().Entry);
        }
    }
}
