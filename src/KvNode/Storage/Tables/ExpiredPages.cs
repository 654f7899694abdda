namespace KvNode.Storage.Tables;

/// <summary>Gives <see cref="IEntryReader.ListExpired"/> to a reader that has only the public members.</summary>
internal static class ExpiredPages
{
    /// <summary>Such a reader may return whole values, so it is asked for this many at a time.</summary>
    public const int PartEntries = 16;

    /// <inheritdoc cref="IEntryReader.ListExpired"/>
    public static List<Entry> Read(
        IEntryReader reader, Entry? after, long now, int limit, Action<Key, Exception> onSkipped)
    {
        var page = new List<Entry>();
        while (page.Count < limit
            && reader.Expired(after, now, Math.Min(PartEntries, limit - page.Count)) is { Count: > 0 } listed)
        {
            after = listed[^1].WithoutValue();
            // The rows decide, since the table's own index may lag behind them.
            var rows = Find(reader, [.. listed.Select(entry => entry.Key)], onSkipped);
            page.AddRange(rows.Where((row, i) => row is not null && row.ExpiresAt == listed[i].ExpiresAt)
                .Select(row => row!.WithoutValue()));
        }

        return page;
    }

    private static Entry?[] Find(IEntryReader reader, Key[] keys, Action<Key, Exception> onSkipped)
    {
        try
        {
            var rows = new Entry?[keys.Length];
            reader.Find(keys, rows);
            return rows;
        }
        catch (EntryDamagedException) when (keys.Length > 1)
        {
            return [.. keys.SelectMany(key => Find(reader, [key], onSkipped))];
        }
        catch (EntryDamagedException e)
        {
            onSkipped(keys[0], e);
            return [null];
        }
    }
}
