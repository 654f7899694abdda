using System.Collections.Concurrent;

namespace KvNode.Storage.Buffered;

/// <summary>
/// The newest entry of each key written since the last flush. One thread writes; any thread may read. Keys are sorted
/// only on demand, so a PUT or GET never pays for sorting. A purge stays as an entry that hides the key's row.
/// </summary>
/// <param name="expected">The likely number of keys.</param>
internal sealed class EntryBuffer(int expected = 0)
{
    /// <summary>
    /// About the most bytes that an entry takes beyond its key and value: its row, and its objects in the sorted views.
    /// </summary>
    private const int Overhead = 216;

    private readonly PackedEntries _entries = new(expected + expected / 8);

    private readonly ConcurrentDictionary<Key, bool> _purged = new(concurrencyLevel: 1, capacity: 0);

    /// <summary>Guards writes and the two sorted views.</summary>
    private readonly Lock _gate = new();

    private readonly SortedSet<Entry> _expiring = new(ExpiryOrder.Instance);

    /// <summary>Created by the first range query, and maintained from then on.</summary>
    private KeyOrder? _order;

    private long _bytes;
    private int _count;

    /// <summary>Approximate memory use.</summary>
    public long Bytes => Volatile.Read(ref _bytes);

    public int Count => Volatile.Read(ref _count);

    /// <summary>The approximate memory use of an entry, in bytes.</summary>
    public static long SizeOf(Entry entry) => Overhead + 2 * entry.Key.Utf8.Length + entry.Value.Length;

    public Entry? Find(Key key) => _entries.Find(key);

    /// <summary>The keys of which <see cref="WasPurged"/> is true, in order.</summary>
    public IEnumerable<Key> Purged => _purged.Keys.Order();

    /// <summary>Whether the key's former row is void, even if it is newer than the buffered entry.</summary>
    public bool WasPurged(Key key) => _purged.ContainsKey(key);

    /// <summary>Stores each entry that supersedes the buffered entry of its key, or follows a purge.</summary>
    public void Put(IReadOnlyList<Entry> entries)
    {
        lock (_gate)
        {
            foreach (var entry in entries)
                Put(entry);
        }
    }

    /// <summary>All entries in key order. Later puts do not change the result.</summary>
    public IEnumerable<Entry> Sorted() => _entries.Sorted();

    /// <summary>The entries of a range, in the order of their keys.</summary>
    /// <param name="from">Included.</param>
    /// <param name="to">Excluded; null = to the end.</param>
    public Entry[] Range(Key from, Key? to)
    {
        Key[] keys;
        lock (_gate)
            keys = (_order ??= new KeyOrder(_entries.Keys)).Range(from, afterStart: false, to).ToArray();
        return Array.ConvertAll(keys, key => Find(key)!);
    }

    /// <inheritdoc cref="IEntryReader.Expired"/>
    public IReadOnlyList<Entry> Expired(Entry? after, long now, int limit)
    {
        lock (_gate)
        {
            if (_expiring.Count == 0 || (after is not null && ExpiryOrder.Instance.Compare(after, _expiring.Max) >= 0))
                return [];
            var rest = after is null ? _expiring : _expiring.GetViewBetween(after, _expiring.Max);
            return
            [
                .. rest.SkipWhile(entry => IsAt(entry, after)).TakeWhile(entry => entry.ExpiresAt <= now).Take(limit),
            ];
        }
    }

    private static bool IsAt(Entry entry, Entry? position) =>
        position is not null && ExpiryOrder.Instance.Compare(entry, position) == 0;

    private void Put(Entry entry)
    {
        var held = Find(entry.Key);
        if (held is { IsPurge: false } && !entry.Supersedes(held))
            return;
        if (entry.IsPurge)
            _purged[entry.Key] = true;
        _entries.Set(entry);
        if (held?.ExpiresAt is not null)
            _expiring.Remove(held);
        // Add the copy: the given value may be a slice of a much larger message.
        if (entry.ExpiresAt is not null)
            _expiring.Add(Find(entry.Key)!);
        Volatile.Write(ref _bytes, _bytes + SizeOf(entry) - (held is null ? 0 : SizeOf(held)));
        if (held is not null)
            return;
        Volatile.Write(ref _count, _count + 1);
        _order?.Add(entry.Key);
    }
}
