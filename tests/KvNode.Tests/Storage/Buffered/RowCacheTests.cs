using KvMessages;
using KvNode.Storage.Buffered;
using static KvNode.Tests.Storage.Samples;

namespace KvNode.Tests.Storage.Buffered;

public sealed class RowCacheTests
{
    private const int Limit = 20_000;

    private readonly RowCache _cache = new(Limit);

    [Fact]
    public void It_keeps_as_many_rows_as_it_has_room_for_the_last_ones()
    {
        for (var i = 0; i < 1_000; i++)
            Poll(Put($"k{i}", 1, size: 500));

        Assert.InRange(_cache.Count, 10, Limit / 500);
        Assert.True(_cache.TryFind(Key.Of("k999"), out var last));
        Assert.Equal(Put("k999", 1, size: 500), last);
        Assert.False(_cache.TryFind(Key.Of("k0"), out _));
    }

    [Fact]
    public void A_row_that_is_used_stays()
    {
        Poll(Put("hot", 1));
        for (var i = 0; i < 1_000; i++)
        {
            Assert.True(_cache.TryFind(Key.Of("hot"), out _), $"gone after {i} others");
            Poll(Put($"k{i}", 1, size: 500));
        }
    }

    [Fact]
    public void The_absence_of_a_row_is_cached_too()
    {
        using var request = Request("none");
        request.Return(null);

        Assert.True(_cache.TryFind(Key.Of("none"), out var entry));
        Assert.Null(entry);
    }

    [Fact]
    public void A_row_that_could_not_be_read_is_not_remembered()
    {
        Request("a").Fail("the disk is gone");

        Assert.False(_cache.TryFind(Key.Of("a"), out _));
        Assert.Equal(0, _cache.Count);
    }

    [Fact]
    public void Rows_that_grow_with_a_flush_evict_others()
    {
        for (var i = 0; i < 20; i++)
            Poll(Put($"k{i}", 1, size: 10));
        Assert.Equal(20, _cache.Count);
        var flushed = new EntryBuffer();
        flushed.Put([.. Enumerable.Range(0, 20).Select(i => Put($"k{i}", 2, size: 5_000))]);

        _cache.Overtake(flushed);

        Assert.InRange(_cache.Count, 1, 4);
    }

    private RowRequest Request(string key) => new(
        _cache, new KvMessages.Replica.ReadReplica(Key.Of(key)),
        Akka.Actor.ActorRefs.Nobody, Akka.Actor.ActorRefs.Nobody);

    private void Poll(Entry row)
    {
        using var request = Request(row.Key.ToString());
        request.Return(row);
    }
}
