using KvMessages;
using KvMessages.Repair;
using KvNode.Storage;
using KvNode.Storage.State;
using KvNode.Storage.Trees;
using KvNode.Tests.Storage.Rocks;

namespace KvNode.Tests.Storage.Trees;

internal static class IndexCheck
{
    public static int[] AllBuckets { get; } = [.. Enumerable.Range(0, EntryStamp.Buckets)];

    public static DigestIndex IndexOf(IEntryState state) => (DigestIndex)state.Index;

    public static T Built<T>(T state)
        where T : IEntryState
    {
        while (!IndexOf(state).Build(rows: 1_000))
            Assert.Throws<EntryTableException>(() => state.Index.Root(0));
        return state;
    }

    public static long Count(IEntryState state) =>
        Enumerable.Range(0, Key.Partitions).Sum(partition => state.Index.Root(partition).Entries);

    public static void EqualsScan(IEntryState state, params int[] partitions)
    {
        var digests = RocksFolder.ReadAll(state.Table).Rows.Select(EntryStamp.Of)
            .OrderBy(digest => digest.Key, EntryStamp.Order)
            .ToLookup(digest => digest.Key.Partition);
        foreach (var partition in partitions.Length > 0 ? partitions : Enumerable.Range(0, Key.Partitions))
            Has(state.Index, partition, [.. digests[partition]]);
    }

    private static void Has(IEntryIndex index, int partition, List<EntryStamp> digests)
    {
        var leaves = new ulong[EntryStamp.Buckets];
        digests.ForEach(digest => leaves[EntryStamp.BucketOf(digest.Key)] ^= DigestRow.HashOf(digest));
        var root = new TreeRoot(
            leaves.Aggregate((left, right) => left ^ right), digests.Count, digests.Count(digest => digest.IsTombstone),
            digests.Sum(digest => digest.Key.Utf8.Length + digest.Size));
        Assert.Equal(root, index.Root(partition));
        Assert.Equal(leaves, index.Leaves(partition));
        Assert.Equal(digests, Pages(index, partition, AllBuckets));
        int[] some = [.. AllBuckets.Where(bucket => (bucket + digests.Count) % 100 < 45)];
        Assert.Equal(
            digests.Where(digest => some.Contains(EntryStamp.BucketOf(digest.Key))), Pages(index, partition, some));
        if (digests.Count > 0)
            HasSixteenths(index, partition, digests, depth: digests.Count % TreeParts.MaxDepth);
    }

    /// <summary>Asks for the parts of a few keys.</summary>
    private static void HasSixteenths(IEntryIndex index, int partition, List<EntryStamp> digests, int depth)
    {
        int[] numbers = [.. digests.Take(3).Select(digest => NumberOf(digest, depth)).Distinct()];
        var sixteenths = digests.ToLookup(digest => NumberOf(digest, depth + 1), DigestRow.HashOf);
        Assert.Equal(
            numbers.SelectMany(number => Enumerable.Range(16 * number, 16))
                .Select(number => sixteenths[number].Aggregate(0UL, (left, right) => left ^ right)),
            index.Sixteenths(partition, new TreeParts(depth, numbers)));

        static int NumberOf(EntryStamp digest, int level) => (int)((digest.Key.Hash << 8) >> (56 - (4 * level)));
    }

    private static List<EntryStamp> Pages(IEntryIndex index, int partition, int[] buckets)
    {
        const int Limit = 7;
        var all = new List<EntryStamp>();
        while (true)
        {
            var page = index.List(partition, buckets, all.Count == 0 ? null : all[^1].Key, Limit);
            Assert.InRange(page.Count, 0, Limit);
            all.AddRange(page);
            if (page.Count < Limit)
                return all;
        }
    }
}
