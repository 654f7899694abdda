using KvMessages;
using KvNode.Clock;
using KvNode.Replica;
using KvNode.Replica.Journaling;
using KvNode.Storage;
using KvNode.Tests.Clock;

namespace KvNode.Tests.Storage.Buffered;

/// <summary>All partitions of a node with their journal, on a table that fails or hangs.</summary>
public sealed class SlowTableNodeTests : ActorTest
{
    private const int MemtableSize = 64 * 1024;
    private const int Few = 2;
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(20);

    private readonly MemoryTable _table = new();
    private readonly IActorRef _replicas;
    private readonly LocalReplica _store;

    public SlowTableNodeTests()
        : base(TestConfig.LocalInMemory)
    {
        var settings = Samples.Settings with
        {
            MemtableSize = MemtableSize,
            PageCache = 1,
            EntryCache = 0,
            ReadConnections = 2,
            LookupsPerConnection = Few,
            RestartBackoffMin = TimeSpan.FromMilliseconds(5),
            RestartBackoffMax = TimeSpan.FromMilliseconds(20),
        };
        var clock = new HybridClock(
            TimeProvider.System,
            new MemoryCeiling(),
            0,
            new ClockSettings(TimeSpan.FromSeconds(60), TimeSpan.FromSeconds(3)));
        _store = ReplicaStartup.RecoverAsync(TestNode.In(Sys), settings, _table, () => { }, Samples.Progress()).Result;
        _replicas = Sys.ActorOf(Replicas.Props(clock, _store, _ => default, new ReplicaMemory(_store.Highest)));
    }

    [Fact]
    public void A_full_buffer_refuses_writes_and_answers_reads_until_the_table_can_be_written_again()
    {
        _table.WriteFault = new EntryTableException("the disk is full");
        var taken = new List<Entry>();
        ReplicaReply reply;
        do
        {
            var entry = Samples.Put($"k{taken.Count}", taken.Count + 1, size: 1_000);
            reply = Ask(new WriteReplica(entry));
            if (reply is Journaled)
                taken.Add(entry);
        }
        while (reply is Journaled && taken.Count < 1_000);

        Assert.StartsWith("the state is full", Assert.IsType<ReplicaFailed>(reply).Reason);
        Assert.InRange(_store.State.Unflushed, MemtableSize, MemtableSize + 2_000);
        HoldsAll(taken);
        Assert.Empty(_table.Rows);

        _table.WriteFault = null;

        var next = Samples.Put("next", 5_000);
        AwaitCondition(() => Ask(new WriteReplica(next)) is Journaled);
        HoldsAll([.. taken, next]);
    }

    [Fact]
    public void However_much_is_written_memory_stays_within_its_bounds_and_all_is_found()
    {
        var entries = Enumerable.Range(0, 1_000).Select(i => Samples.Put($"k{i}", i + 1, size: 1_000)).ToList();
        foreach (var entry in entries)
        {
            AwaitCondition(() => Ask(new WriteReplica(entry)) is Journaled);
            Assert.True(_store.State.Unflushed <= MemtableSize + 2_000, $"{_store.State.Unflushed} bytes");
        }

        Assert.True(_table.Rows.Count > 900, $"only {_table.Rows.Count} rows are in the table");
        HoldsAll(entries);
    }

    [Fact]
    public void A_lookup_that_hangs_holds_up_no_more_than_those_that_wait_behind_it()
    {
        var entries = Enumerable.Range(0, 30).Select(i => Samples.Put($"k{i}", i + 1)).ToList();
        entries.ForEach(entry => Assert.IsType<Journaled>(Ask(new WriteReplica(entry))));
        _store.Journal.Tell(new FlushNow(), TestActor);
        ExpectMsg<FlushDone>(Limit);
        _table.MainReaderMayRead.Reset();
        try
        {
            entries[..Few].ForEach(BeginToRead);
            HoldsAll(entries[Few..]);
        }
        finally
        {
            _table.MainReaderMayRead.Set();
        }

        for (var i = 0; i < Few; i++)
            Assert.NotNull(ExpectMsg<Held>(Limit).Entry);
    }

    /// <summary>Until the lookup waits for its reader.</summary>
    private void BeginToRead(Entry entry)
    {
        Tell(new ReadReplica(entry.Key));
        _replicas.Tell(new Identify(entry.Key), TestActor);
        ExpectMsg<ActorIdentity>(Limit);
    }

    private void Tell(ReplicaRequest request) => _replicas.Tell(request, TestActor);

    private ReplicaReply Ask(ReplicaRequest request)
    {
        Tell(request);
        return ExpectMsg<ReplicaReply>(Limit);
    }

    private void HoldsAll(List<Entry> entries)
    {
        foreach (var entry in entries)
            Assert.Equal(entry, Assert.IsType<Held>(Ask(new ReadReplica(entry.Key))).Entry);
    }
}
