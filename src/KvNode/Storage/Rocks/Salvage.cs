using Akka.Event;
using KvNode.Storage.Scrub;
using KvNode.Storage.Trees;

namespace KvNode.Storage.Rocks;

/// <summary>Copies every readable entry of a damaged state, and logs what is lost.</summary>
/// <remarks>
/// A scan merges all files, so it fails for every key between the first and the last of a damaged block. Most of those
/// may be in other files, where a lookup still finds them. The index knows which keys to look up.
/// </remarks>
/// <param name="settings">The settings of the source.</param>
internal sealed class Salvage(RocksDatabase source, RocksDatabase target, RocksSettings settings)
{
    private const int BatchSize = 1 << 20;

    /// <summary>The number of entries between progress messages.</summary>
    private const int ReportEvery = 1_000_000;

    /// <summary>The most keys, and the most ranges, that are logged.</summary>
    private const int MaxReports = 100;

    /// <summary>In key order, without the ranges that earlier salvages have lost.</summary>
    private readonly List<DamagedRange> _lost = [];

    private readonly HashSet<Key> _unreadable = [];
    private long _copied;

    /// <exception cref="EntryTableException">The target is incomplete.</exception>
    public void Run()
    {
        var meta = new RocksMeta(source);
        using var batch = new RocksBatch(target);
        using (var rows = new RocksCursor(source, RocksTable.FirstKey, to: null, lost: []))
        {
            foreach (var entry in Readable(rows, _lost))
                Copy(entry, batch);
        }

        if (_lost.Count > 0)
            LookUpSkipped(batch);
        var lost = DamagedRange.Union(meta.Lost.Concat(_lost));
        foreach (var range in lost.Take(MaxReports))
            Report($"some keys {range}");
        meta.CopyTo(batch, lost);
        batch.Write();
        target.Flush();
    }

    /// <param name="rows">A scan of the whole state.</param>
    /// <param name="lost">Receives the unreadable ranges, each bounded by good rows.</param>
    private static IEnumerable<Entry> Readable(IEntryCursor rows, List<DamagedRange> lost)
    {
        Key? last = null;
        var isBehindDamage = false;
        while (true)
        {
            Entry? entry;
            try
            {
                entry = rows.Next();
            }
            catch (EntryDamagedException)
            {
                isBehindDamage = true;
                continue;
            }

            if (isBehindDamage)
                lost.Add(new DamagedRange(last, entry?.Key));
            isBehindDamage = false;
            if (entry is null)
                yield break;
            last = entry.Key;
            yield return entry;
        }
    }

    private void Copy(Entry entry, RocksBatch batch)
    {
        if (_copied++ % ReportEvery == 0)
            settings.Log.Warning(StorageEvents.StateCopied, source.Place, _copied - 1);
        RocksRow.Add(batch, entry);
        ExpiryIndex.Add(batch, entry);
        if (batch.Bytes >= BatchSize)
            batch.Write();
    }

    private void LookUpSkipped(RocksBatch batch)
    {
        // Only a failure of the index ends this quietly, so the other one is kept apart.
        EntryTableException? failure = null;
        try
        {
            using var index = new RocksDatabase(settings with { IsReadOnly = true, ReadsIndex = true });
            IndexedKeys.Visit(index, key => failure ??= WasSkipped(key) ? TryCopy(key, batch) : null);
        }
        catch (EntryTableException e)
        {
            Report($"its index, which might have led to further entries ({e.Message})");
        }

        if (failure is not null)
            throw failure;
    }

    private bool WasSkipped(Key key)
    {
        // Finds the first range that does not end before the key.
        var (low, high) = (0, _lost.Count);
        while (low < high)
        {
            var middle = (low + high) / 2;
            (low, high) = _lost[middle].To?.CompareTo(key) < 0 ? (middle + 1, high) : (low, middle);
        }

        return low < _lost.Count && _lost[low].Covers(key);
    }

    /// <returns>A failure other than damage.</returns>
    private EntryTableException? TryCopy(Key key, RocksBatch batch)
    {
        try
        {
            if (source.Get(RocksFamily.Entries, key.Utf8.Span) is { } row)
                Copy(RocksRow.Read(source.Place, key, row), batch);
        }
        catch (Exception e) when (e is EntryDamagedException or TableDamagedException)
        {
            if (_unreadable.Count < MaxReports && _unreadable.Add(key))
                Report($"the key '{key}'");
        }
        catch (EntryTableException e)
        {
            return e;
        }

        return null;
    }

    private void Report(string what) => settings.Log.Warning(StorageEvents.NotSalvaged, source.Place, what);

    /// <summary>Lists the keys that a state's index knows, without reading any of its entries.</summary>
    private static class IndexedKeys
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
}
