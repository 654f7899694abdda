using KvMessages;
using KvMessages.Repair;
using KvNode.Storage;
using KvNode.Storage.Trees;

namespace KvNode.Tests.Storage.Trees;

public sealed class DigestQueueTests
{
    private readonly DigestQueue _queue = new();

    [Fact]
    public void A_part_whose_fold_failed_comes_again_before_newer_digests()
    {
        _queue.Enqueue([Put("a", 1)]);
        Assert.Throws<EntryTableException>(() => _queue.Drain(_ => throw new EntryTableException("down"), 10));
        _queue.Enqueue([Put("a", 2)]);

        Assert.Equal([EntryStamp.Of(Put("a", 1)), EntryStamp.Of(Put("a", 2))], Drain());
        Assert.Empty(Drain());
    }

    [Fact]
    public void Rewriting_a_key_does_not_grow_the_queue_without_bound()
    {
        const int Writes = 2 * DigestQueue.Many + 10;
        _queue.Enqueue([Put("once", 1)]);
        for (var version = 1; version <= Writes; version++)
            _queue.Enqueue([Put("often", version)]);

        Assert.InRange(_queue.Count, 2, DigestQueue.Many);
        Assert.Equal(
            [EntryStamp.Of(Put("often", Writes)), EntryStamp.Of(Put("once", 1))],
            Drain().OrderBy(digest => digest.Key));
    }

    private static Entry Put(string key, int version) => Samples.Put(key, version, size: 1);

    private List<EntryStamp> Drain()
    {
        var folded = new List<EntryStamp>();
        _queue.Drain(digests => folded.AddRange(digests), batchSize: 1);
        return folded;
    }
}
