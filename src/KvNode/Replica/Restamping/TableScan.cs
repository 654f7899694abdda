using KvNode.Storage;

namespace KvNode.Replica.Restamping;

internal static class TableScan
{
    private static readonly Key First = Key.FromUtf8([0]);

    /// <summary>All entries that are not damaged, read as they are enumerated.</summary>
    /// <exception cref="EntryTableException">The table cannot be read.</exception>
    public static IEnumerable<Entry> Of(IEntryTable table)
    {
        using var reader = table.OpenScanner();
        using var rows = reader.Scan(First, null);
        while (TryNext(rows, out var entry))
        {
            if (entry is not null)
                yield return entry;
        }
    }

    /// <param name="entry">Null if the row is damaged; the scrubber reports that.</param>
    private static bool TryNext(IEntryCursor rows, out Entry? entry)
    {
        entry = null;
        try
        {
            entry = rows.Next();
            return entry is not null;
        }
        catch (EntryDamagedException)
        {
            return true;
        }
        catch (TableDamagedException)
        {
            // A scan cannot continue past this damage.
            return false;
        }
    }
}
