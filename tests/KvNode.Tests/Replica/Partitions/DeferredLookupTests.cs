using KvNode.Replica;
using KvNode.Replica.Partitions;
using KvNode.Storage.Cache;
using KvNode.Storage.Rocks;
using KvNode.Storage.State;
using KvNode.Tests.Storage;
using KvNode.Tests.Storage.Rocks;

namespace KvNode.Tests.Replica.Partitions;

/// <summary>A replica on a thread that must not wait for the disk.</summary>
public sealed class DeferredLookupTests : PartitionTest
{
    private readonly RocksFolder _folder = new();
    private readonly RocksFolder _empty = new();
    private readonly RocksTable _table;
    private readonly DirectState _state;

    /// <summary>This many of the next lookups that miss the cache must not block.</summary>
    private int _refusals;

    public DeferredLookupTests()
    {
        _table = _folder.Open();
        _table.Apply([Value(5)], sequenceNr: 1);
        _state = new DirectState(_table, long.MaxValue)
        {
            Cache = new EntryCache(limit: 1 << 16),
            MustNotBlock = () => _refusals-- > 0,
        };
    }

    [Fact]
    public void Only_what_is_cached_is_found()
    {
        _refusals = 1;
        Assert.False(_state.TryFind(Key, Version.None, out _));
        Assert.True(_state.TryFind(Key, Version.None, out _));

        _refusals = 1;
        Assert.True(_state.TryFind(Key, Version.None, out var cached));
        Assert.Equal(Value(5).Version, cached?.Version);
    }

    [Fact]
    public void A_read_is_redelivered_until_it_may_block_on_the_table()
    {
        _refusals = 3;

        Assert.Equal(Value(5).Version, Read(StartOnTable())?.Version);
        Assert.True(_refusals < 0);
    }

    [Fact]
    public void An_older_write_does_not_take_the_row_for_absent()
    {
        _refusals = 1;

        Assert.IsType<Superseded>(Write(StartOnTable(), Value(4)));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_node_defers_the_lookups_of_a_thread_that_reads_a_connection(bool isReading)
    {
        var node = TestNode.In(Sys, new FakeRemoting(_ => ActorRefs.Nobody) { IsReading = isReading });
        var table = _empty.Open();

        var store = await ReplicaStartup.RecoverAsync(node, Samples.Settings, table, () => { }, Samples.Progress());

        Assert.Equal(!isReading, store.State.TryFind(Key, Version.None, out _));
    }

    protected override void AfterAll()
    {
        // The kit would stop the node's actors and close their table only afterwards.
        Shutdown(Eventually.Patience);
        _table.Dispose();
        _folder.Dispose();
        _empty.Dispose();
    }

    private IActorRef StartOnTable() =>
        Sys.ActorOf(PartitionReplica.Props(
            Clock, TestStore.Of(_state), _ => default, new ReplicaState(_state.Highest)));
}
