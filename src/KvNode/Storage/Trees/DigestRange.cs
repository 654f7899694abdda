using KvMessages.Repair;
using KvNode.Storage.State;

namespace KvNode.Storage.Trees;

/// <summary>The keys of adjacent buckets, or parts of them, that a listing has yet to return.</summary>
/// <param name="First">The lowest hash.</param>
/// <param name="After">If not null, a key with the lowest hash: the range begins after it.</param>
/// <param name="Last">The highest hash.</param>
internal readonly record struct DigestRange(ulong First, Key? After, ulong Last)
{
    /// <inheritdoc cref="IEntryIndex.List" path="/param"/>
    public static IEnumerable<DigestRange> Of(int partition, IReadOnlyList<int> buckets, Key? after, int depth)
    {
        var size = 1UL << TreeParts.BitsAt(depth);
        for (var i = 0; i < buckets.Count; i++)
        {
            var first = StartOf(partition, buckets[i], depth);
            while (i + 1 < buckets.Count && buckets[i + 1] == buckets[i] + 1)
                i++;
            var last = StartOf(partition, buckets[i], depth) | (size - 1);
            if (after is null || after.Hash < first)
                yield return new DigestRange(first, null, last);
            else if (after.Hash <= last)
                yield return new DigestRange(after.Hash, after, last);
        }
    }

    public bool Contains(Key key) =>
        key.Hash >= First && key.Hash <= Last && (After is null || EntryStamp.Order.Compare(key, After) > 0);

    private static ulong StartOf(int partition, int bucket, int depth) =>
        (ulong)(((long)partition * TreeParts.CountAt(depth)) + bucket) << TreeParts.BitsAt(depth);
}
