using System.Collections.Concurrent;
using Akka.TestKit;
using KvMessages;
using KvNode.Replica;
using KvNode.Replica.Journaling;
using KvNode.Replica.Lookups;
using KvNode.Storage;
using KvNode.Storage.Cache;
using KvNode.Storage.Rocks;
using KvNode.Storage.State;
using KvNode.Tests.Storage;
using KvNode.Tests.Storage.Rocks;

namespace KvNode.Tests.Replica.Lookups;

/// <summary>Only the table has the key, in version 5. A lookup may hang once it has its row.</summary>
public sealed class DiskLookupTests : PartitionTest
{
    private static readonly Key Absent = Key.Of("absent");

    private readonly RocksFolder _folder = new();
    private readonly RocksTable _rocks;
    private readonly HookedTable _table;
    private readonly DirectState _state;
    private readonly TestProbe _journal;
    private readonly BlockingCollection<SemaphoreSlim> _hanging = [];
    private readonly LocalReplica _store;
    private readonly IActorRef _replicas;
    private int _toHang;
    private int _lookups;

    public DiskLookupTests()
    {
        _rocks = _folder.Open();
        _rocks.Apply([Value(5)], sequenceNr: 1);
        _table = new HookedTable(_rocks) { AroundFind = FindAndHang };
        _state = new DirectState(_table, long.MaxValue) { Cache = new EntryCache(limit: 1 << 16, versions: 1 << 12) };
        _journal = CreateTestProbe();
        _store = TestStore.Of(_state, new OneByOne(_journal), Late).WithFinders(Sys, count: 2);
        _replicas = Sys.ActorOf(Replicas.Props(Clock, _store, _ => default, new ReplicaMemory(_state.Highest)));
    }

    [Fact]
    public void A_row_is_read_once_and_then_cached()
    {
        Assert.Equal(Value(5), Read(_replicas));
        Assert.Equal(Value(5), Read(_replicas));

        Assert.Equal(1, _lookups);
    }

    [Fact]
    public async Task A_finder_that_has_failed_on_its_wake_up_is_woken_again()
    {
        var finder = await Sys.ActorSelection($"/user/{RowFinder.NamePrefix}1").ResolveOne(RemainingOrDefault);
        var cell = (ActorCell)((ActorRefWithCell)finder).Underlying;
        cell.Become((Receive)(_ => throw new InvalidOperationException("a bug")));

        EventFilter.Exception<InvalidOperationException>().ExpectOne(() => Assert.Equal(Value(5), Read(_replicas)));
    }

    [Fact]
    public void An_older_write_does_not_take_the_row_for_absent() =>
        Assert.IsType<Superseded>(Write(_replicas, Value(4)));

    [Fact]
    public void A_table_that_cannot_be_read_is_an_error_and_never_an_answer()
    {
        _table.AroundFind = _ => throw new EntryTableException("the disk has failed");

        _replicas.Tell(new ReadReplica(Key), TestActor);
        ExpectMsg(new ReplicaFailed("the disk has failed"));
        Assert.Equal(new ReplicaFailed("the disk has failed"), Write(_replicas, Value(4)));

        _table.AroundFind = find => find();
        Assert.Equal(Value(5), Read(_replicas));
    }

    [Fact]
    public void A_damaged_row_is_overwritten_although_the_write_shares_its_lookup_with_a_read()
    {
        _table.AroundFind = _ => throw new EntryDamagedException(Key, "the row is damaged");
        var reader = CreateTestProbe();

        _replicas.Tell(new RequestList([(new ReadReplica(Key), reader), (new WriteReplica(Value(6)), TestActor)]));

        reader.ExpectMsg<ReplicaFailed>();
        Assert.Equal(Value(6), _journal.ExpectMsg<JournalWrite>().Entry);
    }

    [Fact]
    public void A_lookup_that_hangs_delays_no_other_key_of_its_partition()
    {
        var neighbour = Enumerable.Range(0, 100_000).Select(number => Key.Of($"n{number}"))
            .First(key => key.Partition == Key.Partition);
        var (hung, reader) = Hang(new ReadReplica(Key));

        _replicas.Tell(new ReadReplica(neighbour), TestActor);

        ExpectMsg(new Held(null));
        hung.Release();
        reader.ExpectMsg(new Held(Value(5)));
    }

    [Fact]
    public void A_request_does_not_share_a_lookup_that_began_before_it()
    {
        var write = Begin(Value(6));
        var (hung, reader) = Hang(new ReadReplica(Key));
        _state.Apply([write.Entry], sequenceNr: 2);

        _replicas.Tell(new ReadReplica(Key), TestActor);
        AwaitMailbox();
        hung.Release();

        reader.ExpectMsg(new Held(Value(5)));
        ExpectMsg(new Held(Value(6)));
    }

    [Fact]
    public void Nothing_is_promised_about_a_version_that_a_lookup_is_about_to_show()
    {
        var write = Begin(Value(6));
        var (hung, reader) = Hang(new ReadReplica(Key));
        _state.Apply([write.Entry], sequenceNr: 2);

        _replicas.Tell(new ReadReplica(Key) { Known = Value(6).Version }, reader);
        AwaitMailbox();
        hung.Release();

        reader.ExpectMsg(new Held(Value(5)));
        reader.ExpectMsg(new Confirmed(Value(6).Version));
    }

    [Fact]
    public void A_commit_during_a_lookup_still_holds_back_an_older_write()
    {
        var write = Begin(Value(7));
        var (hung, writer) = Hang(new WriteReplica(Value(6)));
        _state.Apply([write.Entry], sequenceNr: 2);
        _replicas.Commit(write);
        AwaitMailbox();

        hung.Release();

        Assert.Equal(Value(7).Version, writer.ExpectMsg<Superseded>().Version);
    }

    [Fact]
    public void A_promise_that_is_closed_during_a_lookup_does_not_uncover_the_old_row()
    {
        _store.Promises.Apply(_state, [Entry.Promise(Key, Value(6).Version)], sequenceNr: 2);
        var write = Begin(Value(6));
        var (hung, reader) = Hang(new ReadReplica(Key) { AwaitsPromise = true });
        _store.Promises.Apply(_state, [write.Entry], sequenceNr: 3);
        _replicas.Commit(write);

        hung.Release();

        reader.ExpectMsg(new Held(Value(6)));
    }

    [Fact]
    public void The_requests_behind_a_lookup_share_the_next_one()
    {
        var (hung, _) = Hang(new ReadReplica(Absent));
        for (var count = 0; count < 20; count++)
            _replicas.Tell(new ReadReplica(Absent), TestActor);
        Begin(Value(6));

        hung.Release();

        Assert.All(ReceiveN(20), answer => Assert.Equal(new Held(null), answer));
        Assert.Equal(2, _lookups);
    }

    [Fact]
    public void Late_lookups_do_not_pile_up_while_all_finders_hang()
    {
        SemaphoreSlim[] hung = [Hang(new ReadReplica(Key)).Lookup, Hang(new ReadReplica(Absent)).Lookup];
        _replicas.Tell(new ReadReplica(Key.Of("late")) { Deadline = TimeSpan.FromSeconds(1) }, TestActor);
        _replicas.Tell(new WriteReplica(Entry.Tombstone(Key.Of("marker"), Value(9).Version)), ActorRefs.Nobody);
        _journal.ExpectMsg<JournalWrite>();
        Time.MonotonicClock = TimeSpan.FromSeconds(1);

        for (var count = 0; count < LookupQueue.FirstSearch; count++)
            _replicas.Tell(new ReadReplica(Key.Of($"k{count}")), TestActor);

        AwaitCondition(() => Late.Dropped == 1, Eventually.Patience);
        Array.ForEach(hung, lookup => lookup.Release());
        Assert.Equal(LookupQueue.FirstSearch, ReceiveN(LookupQueue.FirstSearch).Count);
    }

    [Fact]
    public void A_lookup_that_nobody_waits_for_any_more_reads_nothing()
    {
        SemaphoreSlim[] hung = [Hang(new ReadReplica(Key)).Lookup, Hang(new ReadReplica(Absent)).Lookup];
        _replicas.Tell(new ReadReplica(Key.Of("late")) { Deadline = TimeSpan.FromSeconds(1) }, TestActor);
        _replicas.Tell(new WriteReplica(Entry.Tombstone(Key.Of("marker"), Value(9).Version)), ActorRefs.Nobody);
        _journal.ExpectMsg<JournalWrite>();
        Time.MonotonicClock = TimeSpan.FromSeconds(1);

        Array.ForEach(hung, lookup => lookup.Release());

        AwaitCondition(() => Late.Dropped == 1, Eventually.Patience);
        Assert.Equal(2, _lookups);
    }

    [Fact]
    public void A_peek_finds_what_RocksDB_has_in_memory_and_gives_up_on_the_rest()
    {
        Assert.True(_rocks.TryPeek(Key, out var unflushed));
        Assert.Equal(Value(5), unflushed);
        Assert.True(_rocks.TryPeek(Absent, out var none));
        Assert.Null(none);

        _rocks.Flush();

        Assert.False(_rocks.TryPeek(Key, out _));
    }

    protected override void AfterAll()
    {
        // The kit would stop the finders only afterwards.
        Shutdown(Eventually.Patience);
        _rocks.Dispose();
        _folder.Dispose();
        _hanging.Dispose();
    }

    private Entry? FindAndHang(Func<Entry?> find)
    {
        Interlocked.Increment(ref _lookups);
        var row = find();
        if (Interlocked.Exchange(ref _toHang, 0) == 0)
            return row;
        using var released = new SemaphoreSlim(0);
        _hanging.Add(released);
        released.Wait(Eventually.Patience);
        return row;
    }

    private (SemaphoreSlim Lookup, TestProbe Asker) Hang(ReplicaRequest request)
    {
        var asker = CreateTestProbe();
        Volatile.Write(ref _toHang, 1);
        _replicas.Tell(request, asker);
        Assert.True(_hanging.TryTake(out var lookup, Eventually.Patience));
        return (lookup, asker);
    }

    private JournalWrite Begin(Entry entry)
    {
        _replicas.Tell(new WriteReplica(entry), ActorRefs.Nobody);
        return _journal.ExpectMsg<JournalWrite>();
    }

    /// <summary>Returns once the replicas have taken all earlier messages.</summary>
    private void AwaitMailbox()
    {
        var asker = CreateTestProbe();
        _replicas.Tell(new ReadReplica(Absent), asker);
        asker.ExpectMsg<Held>();
    }
}
