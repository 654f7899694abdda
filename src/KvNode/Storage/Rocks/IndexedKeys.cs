using KvMessages;
using KvNode.Storage.Trees;

namespace KvNode.Storage.Rocks;

/// <summary>Lists the keys that a state's index knows, without reading any of its entries.</summary>
internal static class IndexedKeys
{
    /// <summary>A key may come twice, or have been purged since. The index may be incomplete.</summary>
    /// <exception cref="EntryTableException">The rest of the index cannot be read.</exception>
    public static void Visit(RocksDatabase database, Action<Key> visit)
    {
        new IndexRows(database, RocksDigests.Kind).Scan(0, ulong.MaxValue, (_, key, _) =>
        {
            visit(Key.FromUtf8(key));
            return true;
        });
        var queued = new PackedDigests();
        new IndexRows(database, RocksDigestQueue.Kind).Scan(0, ulong.MaxValue, (_, _, row) =>
        {
            queued.Clear();
            queued.Add(row);
            foreach (var digest in queued.Sorted())
                visit(digest.Key);
            return true;
        });
    }
}
