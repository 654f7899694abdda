using KvMessages.Repair;

namespace KvNode.Storage.Trees;

/// <summary>Reads a table for its index. Damaged rows count as absent.</summary>
internal static class DigestScan
{
    /// <summary>A page is bounded in bytes too, because a flush or a stop may be waiting for it.</summary>
    private const long MaxBytes = 16 << 20;

    /// <returns>The page, and the first key of the next one; null at the end.</returns>
    /// <exception cref="EntryTableException">The table cannot be read.</exception>
    public static (EntryStamp[] Digests, Key? Next) Read(IEntryTable table, Key from, int limit)
    {
        var digests = new List<EntryStamp>();
        var bytes = 0L;
        using var reader = table.OpenScanner();
        using var rows = reader.Scan(from, to: null);
        while (NextReadable(rows) is { } entry)
        {
            if (digests.Count == limit || bytes >= MaxBytes)
                return ([.. digests], entry.Key);
            digests.Add(EntryStamp.Of(entry));
            bytes += entry.Key.Utf8.Length + entry.Value.Length;
        }

        return ([.. digests], null);
    }

    /// <summary>Returns those of the keys whose rows are damaged.</summary>
    /// <exception cref="EntryTableException">The table cannot be read.</exception>
    public static List<Key> Damaged(IEntryTable table, IEnumerable<Key> keys)
    {
        var damaged = new List<Key>();
        var found = new Entry?[1];
        using var reader = table.OpenReader();
        foreach (var key in keys)
        {
            try
            {
                reader.Find([key], found);
            }
            catch (Exception e) when (e is EntryDamagedException or TableDamagedException)
            {
                damaged.Add(key);
            }
        }

        return damaged;
    }

    private static Entry? NextReadable(IEntryCursor rows)
    {
        while (true)
        {
            try
            {
                return rows.Next();
            }
            catch (EntryDamagedException)
            {
                // The scrub reports the row, and a repair replaces it.
            }
        }
    }
}
