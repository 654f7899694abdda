using KvMessages;
using KvMessages.Repair;
using KvNode.Storage;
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
        var stamps = RocksFolder.ReadAll(state.Table).Rows.Select(EntryStamp.Of)
            .OrderBy(stamp => stamp.Key, EntryStamp.Order)
            .ToLookup(stamp => stamp.Key.Partition);
        foreach (var partition in partitions.Length > 0 ? partitions : Enumerable.Range(0, Key.Partitions))
            Has(state.Index, partition, [.. stamps[partition]]);
    }

    private static void Has(IEntryIndex index, int partition, List<EntryStamp> stamps)
    {
        var leaves = new ulong[EntryStamp.Buckets];
        stamps.ForEach(stamp => leaves[EntryStamp.BucketOf(stamp.Key)] ^= DigestRow.HashOf(stamp));
        var root = new TreeRoot(
            leaves.Aggregate((left, right) => left ^ right), stamps.Count, stamps.Count(stamp => stamp.IsTombstone),
            stamps.Sum(stamp => stamp.Key.Utf8.Length + stamp.Size));
        Assert.Equal(root, index.Root(partition));
        Assert.Equal(leaves, index.Leaves(partition));
        Assert.Equal(stamps, Pages(index, partition, AllBuckets));
        int[] some = [.. AllBuckets.Where(bucket => (bucket + stamps.Count) % 100 < 45)];
        Assert.Equal(
            stamps.Where(stamp => some.Contains(EntryStamp.BucketOf(stamp.Key))), Pages(index, partition, some));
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
