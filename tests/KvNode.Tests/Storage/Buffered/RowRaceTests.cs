using KvMessages;
using KvNode.Storage.Buffered;
using static KvNode.Tests.Storage.Samples;

namespace KvNode.Tests.Storage.Buffered;

/// <summary>Lookups that take long, and flushes meanwhile. The test plays the loader and the replica.</summary>
public sealed class RowRaceTests : ActorTest
{
    private static readonly Key A = Key.Of("a");

    private readonly MemoryTable _table = new();
    private BufferedState _state;
    private long _event;

    public RowRaceTests()
        : base(TestConfig.Local)
    {
        _state = TestState.Of(_table, TestActor);
        Flush(Put("a", 1));
    }

    [Fact]
    public void A_row_that_was_read_before_a_newer_one_was_flushed_is_not_seen_afterwards()
    {
        var request = Load();
        var row = _table.Row(A);
        Flush(Put("a", 2));

        request.Return(row);

        using (ExpectMsg<RowRequest>())
            Assert.Equal(Put("a", 2), Find());
        Assert.Equal(Put("a", 2), Find());
    }

    [Fact]
    public void A_miss_from_before_a_flush_does_not_hide_the_flushed_row()
    {
        var request = Load("b");
        Flush(Put("b", 2));

        request.Return(null);

        using (ExpectMsg<RowRequest>())
            Assert.Equal(Put("b", 2), Find("b"));
    }

    [Fact]
    public void A_row_that_was_known_before_a_newer_one_was_flushed_is_not_seen_afterwards()
    {
        Serve(Load());
        Assert.Equal(Put("a", 1), Find());

        Flush(Put("a", 2));

        Assert.Equal(Put("a", 2), Find());
    }

    [Fact]
    public void The_slower_of_two_readers_does_not_cache_a_stale_row()
    {
        var (slow, quick) = (Load(), Load());
        var old = _table.Row(A);
        Flush(Put("a", 2));
        Serve(quick);

        slow.Return(old);

        using (ExpectMsg<RowRequest>())
            Assert.Equal(Put("a", 2), Find());
    }

    [Fact]
    public void A_request_whose_row_is_larger_than_the_cache_is_served_all_the_same()
    {
        _state = TestState.Of(_table, TestActor, cache: 1);
        var request = Load();
        request.Return(_table.Row(A));

        using (ExpectMsg<RowRequest>())
            Assert.Equal(Put("a", 1), Find());

        Assert.False(_state.TryFind(A, Version.None, out _));
    }

    private RowRequest Load(string key = "a")
    {
        Assert.False(_state.TryFind(Key.Of(key), Version.None, out _));
        _state.Load(new ReadReplica(Key.Of(key)), ActorRefs.Nobody, TestActor);
        return ExpectMsg<RowRequest>();
    }

    private void Serve(RowRequest request)
    {
        request.Return(_table.Row(request.Key));
        ExpectMsg<RowRequest>().Dispose();
    }

    /// <summary>Of all partitions, so that none is known to be empty.</summary>
    private void Flush(Entry entry)
    {
        var others = _event > 0 ? [] : Enumerable.Range(0, 2_000).Select(i => Put($"k{i}", 1));
        _state.Apply([.. others, entry], ++_event);
        _state.Flush();
    }

    private Entry? Find(string key = "a")
    {
        Assert.True(_state.TryFind(Key.Of(key), Version.None, out var entry), $"{key} has to be looked up");
        return entry;
    }
}
