using KvMessages;
using KvMessages.Repair;
using KvNode.Replica;
using KvNode.Replica.Journaling;
using KvNode.Storage;
using KvNode.Storage.Buffered;
using KvNode.Storage.Rocks;
using KvNode.Storage.Scrub;
using KvNode.Storage.State;
using KvNode.Tests.Storage;
using KvNode.Tests.Storage.Rocks;

namespace KvNode.Tests.Replica.Partitions;

/// <summary>What a replica does with old entries, repairs and purges.</summary>
public sealed class RepairRulesTests : PartitionTest
{
    private static readonly RepairMark Repaired = new(1, Floor: V(20), Settled: V(10));

    public static TheoryData<ReplicaRequest, int, ReplicaReply, Entry?> Cases => new()
    {
        { new WriteReplica(Value(19)) { Ring = 1 }, 0, BelowCutoff, null },
        { new WriteReplica(Value(20)) { Ring = 1 }, 0, new Journaled(V(20)), Value(20) },
        { new WriteReplica(Value(5)), 5, new Journaled(V(5)), Value(5) },
        { new WriteReplica(Value(5)), 6, new Superseded(V(6)) { IsOverwritten = true }, Value(6) },
        { new WriteReplica(Entry.Tombstone(Key, V(5))), 5, new Journaled(V(5)), Entry.Tombstone(Key, V(5)) },
        { new ReplaceReplica(Value(5).Restamp(V(19)), V(5)), 5, BelowCutoff, Value(5) },
        { new WriteReplica(Value(19), IsWriteBack: true), 5, BelowCutoff, Value(5) },
        { WriteBack(9), 0, new ReplicaFailed("the key was deleted after this value was written"), null },
        { WriteBack(9) with { Entry = Entry.Tombstone(Key, V(9)) }, 0, new Journaled(V(9)), null },
        {
            WriteBack(9) with { Entry = Entry.Tombstone(Key, V(9)).WithIntent(new Intent(Slot: 1, V(8), V(7))) }, 0,
            new ReplicaFailed("the key was deleted after this value was written"), null
        },
        { WriteBack(9), 5, new Journaled(V(9)), Value(9) },
        { WriteBack(10), 0, new Journaled(V(10)), Value(10) },
        { new RepairReplica(Value(9), V(10)), 0, new Journaled(V(9)), Value(9) },
        { new RepairReplica(Value(10), Version.None), 0, new Journaled(V(10)), Value(10) },
        { new RepairReplica(Value(9), V(9)), 0, OutOfDate, null },
        { new RepairReplica(Value(5), V(10)), 6, new Superseded(V(6)) { IsOverwritten = true }, Value(6) },
        { new PurgeReplica(Key, V(5)), 5, new Journaled(V(5)), null },
        { new PurgeReplica(Key, V(5)), 0, new Journaled(V(5)), null },
        { new PurgeReplica(Key, V(5)), 4, new Superseded(V(4), MayHaveBeenShown: true), Value(4) },
        { new PurgeReplica(Key, V(5)), 6, new Superseded(V(6), MayHaveBeenShown: true), Value(6) },
    };

    private static Superseded BelowCutoff => new(V(20), MayHaveBeenShown: true);

    private static ReplicaFailed OutOfDate =>
        new($"the repair is out of date: the settled version is {V(10)}, not {V(9)}");

    [Theory]
    [MemberData(nameof(Cases), DisableDiscoveryEnumeration = true)]
    public void The_watermark_and_the_held_entry_decide(
        ReplicaRequest request, int held, ReplicaReply reply, Entry? after)
    {
        var replica = Start();
        if (held > 0)
            Write(replica, Value(held));
        Mark = Repaired;

        replica.Tell(request, TestActor);

        ExpectMsg(reply);
        Assert.Equal(after, Read(replica));
    }

    [Fact]
    public void A_purge_keeps_its_place_among_the_writes_of_its_key()
    {
        var replica = Start();
        Write(replica, Value(5));

        replica.Tell(new WriteReplica(Value(6)), TestActor);
        replica.Tell(new PurgeReplica(Key, V(5)), TestActor);
        ExpectMsg(new Journaled(V(6)));
        ExpectMsg<Superseded>();
        replica.Tell(new PurgeReplica(Key, V(6)), TestActor);
        replica.Tell(new WriteReplica(Value(3)), TestActor);

        ExpectMsg(new Journaled(V(6)));
        ExpectMsg(new Journaled(V(3)));
        Assert.Equal(Value(3), Read(replica));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Only_a_repair_with_all_owners_overwrites_a_damaged_row_with_an_old_entry(bool isBuffered)
    {
        var table = new MemoryTable { Damaged = Key };
        table.OpenWriter().Mark([new FlushMark(Key.Partition, FlushMark.TakenOver, V(9))]);
        using var folder = new RocksFolder();
        WriteUndecodable(folder, Value(4));
        using var rocks = folder.Open();
        var direct = new DirectState(rocks, flushBytes: 1 << 20);
        var buffered = BufferedStateStartup.Start(Sys, table, new KnownDamage(), Samples.Settings, () => { });
        buffered.EndReplay();
        var store = TestStore.Of(isBuffered ? buffered : direct, new OneByOne(TestActor)).WithFinders(Sys);
        var replica = Sys.ActorOf(Replicas.Props(Clock, store, _ => default, new ReplicaMemory(V(9))));

        replica.Tell(WriteBack(5), TestActor);
        ExpectMsg<ReplicaFailed>();
        replica.Tell(new RepairReplica(Value(5), Version.None) { MayBeStale = true }, TestActor);
        ExpectMsg<ReplicaFailed>();
        replica.Tell(new RepairReplica(Value(5), Version.None), TestActor);

        Assert.Equal(Value(5), ExpectMsg<JournalWrite>().Entry);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_damaged_row_yields_to_a_repair_or_purge_of_its_version_but_to_no_older_one(bool isPurge)
    {
        var table = new MemoryTable();
        var uncached = Samples.Settings with { EntryCache = 0 };
        var state = BufferedStateStartup.Start(Sys, table, new KnownDamage(), uncached, () => { });
        state.EndReplay();
        state.Apply([Value(5)], 1);
        state.Flush();
        table.Damaged = Key;
        var store = TestStore.Of(state, new OneByOne(TestActor)).WithFinders(Sys);
        var replica = Sys.ActorOf(Replicas.Props(Clock, store, _ => default, new ReplicaMemory(V(9))));

        replica.Tell(Request(4), TestActor);
        ExpectMsg<ReplicaFailed>();
        replica.Tell(Request(5), TestActor);

        Assert.Equal(isPurge ? Entry.Purge(Key, V(5)) : Value(5), ExpectMsg<JournalWrite>().Entry);

        ReplicaRequest Request(int version) =>
            isPurge ? new PurgeReplica(Key, V(version)) : new RepairReplica(Value(version), Version.None);
    }

    [Fact]
    public void A_row_in_RocksDB_that_cannot_be_decoded_yields_to_a_purge_of_its_version_only()
    {
        using var folder = new RocksFolder();
        WriteUndecodable(folder, Value(5));
        using var table = folder.Open();
        var state = new DirectState(table, flushBytes: 1 << 20);
        var store = TestStore.Of(state, new OneByOne(TestActor)).WithFinders(Sys);
        var replica = Sys.ActorOf(Replicas.Props(Clock, store, _ => default, new ReplicaMemory(V(9))));

        replica.Tell(new PurgeReplica(Key, V(4)), TestActor);
        ExpectMsg<ReplicaFailed>();
        replica.Tell(new PurgeReplica(Key, V(5)), TestActor);

        Assert.Equal(Entry.Purge(Key, V(5)), ExpectMsg<JournalWrite>().Entry);
    }

    /// <summary>Leaves the entry's digest in the index, and garbage in its row.</summary>
    private static void WriteUndecodable(RocksFolder folder, Entry entry)
    {
        using (var table = folder.Open())
        {
            var state = new DirectState(table, flushBytes: 1 << 20);
            state.Apply([entry], 1);
            state.Flush();
        }

        using var database = new RocksDatabase(
            new RocksSettings(folder.State, 1 << 20, 1 << 20, CheckBelow: 0, MustExist: true));
        using var batch = new RocksBatch(database);
        batch.Put(RocksFamily.Entries, entry.Key.Utf8.Span, [0xff]);
        batch.Write();
        database.Flush();
    }

    private static Version V(int version) => Version.Of(version, 0, 0);

    private static WriteReplica WriteBack(int version) => new(Value(version), IsWriteBack: true) { Ring = 1 };
}
