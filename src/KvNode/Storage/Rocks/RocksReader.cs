using RocksDbSharp;

namespace KvNode.Storage.Rocks;

/// <summary>Reads a <see cref="RocksTable"/>, from any thread.</summary>
internal sealed class RocksReader(RocksTable table, RocksDatabase database, TombstoneRuns runs, RowHeaders headers)
    : IEntryReader
{
    private static readonly Key BeforeHiddenKeys = Key.FromUtf8([HiddenKeys.Marker]);

    Key? IEntryReader.EndOfClientKeys => BeforeHiddenKeys;

    public void Find(IReadOnlyList<Key> keys, Entry?[] found)
    {
        for (var i = 0; i < keys.Count; i++)
            found[i] = table.Find(keys[i]);
    }

    public IEntryCursor Scan(Key from, Key? to) => new RocksCursor(database, from, to, table.Lost, runs);

    IEntryCursor IEntryReader.ScanHeaders(Key from, Key? to) =>
        new RocksCursor(database, from, to, table.Lost, runs, headers);

    public IReadOnlyList<Entry> Expired(Entry? after, long now, int limit) =>
        ListExpired(after, now, limit, static (_, _) => { });

    public IReadOnlyList<Entry> ListExpired(Entry? after, long now, int limit, Action<Key, Exception> onSkipped)
    {
        var expired = new List<Entry>();
        var former = new List<byte[]>();
        var start = after is null ? [] : ExpiryIndex.RowOf(after.Key, after.ExpiresAt!.Value);
        var options = new ReadOptions().SetIterateUpperBound(ExpiryIndex.RowOf(null, now + 1));
        var handles = database.Enter();
        try
        {
            using var rows = handles.Db.NewIterator(handles[RocksFamily.Expiry], options);
            for (rows.Seek(start); rows.Valid() && expired.Count < limit; rows.Next())
            {
                var row = rows.GetKeySpan();
                var (key, expiresAt) = ExpiryIndex.Read(row);
                if (after is not null && row.SequenceEqual(start))
                    continue;
                try
                {
                    if (table.FindWithoutValue(key) is { } entry && entry.ExpiresAt == expiresAt)
                        expired.Add(entry);
                    else
                        former.Add(row.ToArray());
                }
                catch (Exception e) when (e is EntryDamagedException or TableDamagedException)
                {
                    onSkipped(key, e);
                }

                if (former.Count < limit)
                    continue;
                // Delete in batches, because deleting blocks all writes.
                table.Forget(former);
                former.Clear();
            }

            Native.Instance.rocksdb_iter_get_error(rows.Handle);
            GC.KeepAlive(options);
        }
        catch (RocksDbException e)
        {
            throw RocksFailure.Of(database.Place, e);
        }
        finally
        {
            database.Leave();
        }

        table.Forget(former);
        return expired;
    }

    public void Dispose()
    {
        // The reader owns no resources.
    }
}
