using KvNode.Storage.Tables;

namespace KvNode.Storage.Buffered;

/// <summary>
/// Reads the buffers first, then the table. An entry that a flush moves in between is seen twice, but never missed.
/// </summary>
/// <param name="buffers">Returns the current buffers.</param>
/// <param name="reader">The table's reader; disposed with this one.</param>
internal sealed class BufferedReader(Func<Buffers> buffers, IEntryReader reader) : IEntryReader
{
    public void Find(IReadOnlyList<Key> keys, Entry?[] found)
    {
        var now = buffers();
        var buffered = keys.Select(now.Find).ToArray();
        // Read only unbuffered keys: a damaged row does no harm once its key has been rewritten.
        var missing = Enumerable.Range(0, keys.Count).Where(i => buffered[i] is null).ToArray();
        var rows = new Entry?[missing.Length];
        if (missing.Length > 0)
            reader.Find([.. missing.Select(i => keys[i])], rows);
        for (var i = 0; i < buffered.Length; i++)
            found[i] = buffered[i] is { IsPurge: true } ? null : buffered[i];
        for (var i = 0; i < missing.Length; i++)
            found[missing[i]] = rows[i];
    }

    public IEntryCursor Scan(Key from, Key? to)
    {
        var now = buffers();
        var filling = now.Filling.Range(from, to);
        var flushing = now.Flushing?.Range(from, to) ?? [];
        var rows = ReopeningCursor.Scan(reader, from, to);
        var older = new BufferedCursor(flushing, rows, key => now.Flushing!.WasPurged(key));
        return new BufferedCursor(filling, older, now.Filling.WasPurged);
    }

    public IReadOnlyList<Entry> Expired(Entry? after, long now, int limit)
    {
        while (true)
        {
            var held = buffers();
            var found = held.Filling.Expired(after, now, limit)
                .Concat(held.Flushing?.Expired(after, now, limit) ?? [])
                .Concat(reader.Expired(after, now, limit))
                .DistinctBy(entry => (entry.Key, entry.ExpiresAt))
                .Order(ExpiryOrder.Instance)
                .Take(limit)
                .ToList();
            List<Entry> newest =
            [
                .. from listed in found
                let entry = held.Find(listed.Key) ?? listed
                where entry.ExpiresAt == listed.ExpiresAt
                select entry.WithoutValue(),
            ];
            // The caller would mistake an empty page for the end.
            if (newest.Count > 0 || found.Count == 0)
                return newest;
            after = found[^1];
        }
    }

    public void Dispose() => reader.Dispose();
}
