using System.Collections.Concurrent;
using System.Runtime.InteropServices;
using KvMessages;

namespace KvNode.Storage.Buffered;

/// <summary>
/// The newest entry of each key written since the last flush. One thread writes; any thread may read. Keys are sorted
/// only on demand, so a PUT or GET never pays for sorting. A purge stays as an entry that hides the key's row.
/// </summary>
/// <param name="expected">The likely number of keys. Growing allocates every dictionary node anew.</param>
internal sealed class EntryBuffer(int expected = 0)
{
    /// <summary>
    /// The bytes that an entry takes beyond its key and value: the entry and key objects, two array headers and the
    /// dictionary node.
    /// </summary>
    private const int Overhead = 216;

    private readonly ConcurrentDictionary<Key, Entry> _entries = new(concurrencyLevel: 1, capacity: 2 * expected);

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

    public Entry? Find(Key key) => _entries.GetValueOrDefault(key);

    /// <summary>Whether the key's former row is void, even if it is newer than the buffered entry.</summary>
    public bool WasPurged(Key key) => _purged.ContainsKey(key);

    /// <summary>Stores each entry that supersedes the buffered entry of its key, or follows a purge.</summary>
    public void Put(IReadOnlyList<Entry> entries)
    {
        lock (_gate)
        {
            foreach (var entry in entries)
                Put(Detached(entry));
        }
    }

    /// <summary>All entries in key order. Call it only after the last put.</summary>
    public Entry[] Sorted()
    {
        var sorted = _entries.Values.ToArray();
        Array.Sort(sorted, static (left, right) => left.Key.CompareTo(right.Key));
        return sorted;
    }

    /// <summary>The entries of a range, in the order of their keys.</summary>
    /// <param name="from">Included.</param>
    /// <param name="to">Excluded; null = to the end.</param>
    public Entry[] Range(Key from, Key? to)
    {
        Key[] keys;
        lock (_gate)
            keys = (_order ??= new KeyOrder(_entries.Keys)).Range(from, afterStart: false, to).ToArray();
        return Array.ConvertAll(keys, key => _entries[key]);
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
        var held = _entries.GetValueOrDefault(entry.Key);
        if (held is { IsPurge: false } && !entry.Supersedes(held))
            return;
        if (entry.IsPurge)
            _purged[entry.Key] = true;
        _entries[entry.Key] = entry;
        if (held?.ExpiresAt is not null)
            _expiring.Remove(held);
        if (entry.ExpiresAt is not null)
            _expiring.Add(entry);
        Volatile.Write(ref _bytes, _bytes + SizeOf(entry) - (held is null ? 0 : SizeOf(held)));
        if (held is not null)
            return;
        Volatile.Write(ref _count, _count + 1);
        _order?.Add(entry.Key);
    }

    /// <summary>
    /// Copies a value that is a slice of a much larger message, which it would otherwise keep in memory.
    /// </summary>
    private static Entry Detached(Entry entry) =>
        MemoryMarshal.TryGetArray(entry.Value, out var slice) && slice.Array!.Length > 2 * slice.Count + Overhead
            ? Entry.Put(entry.Key, entry.Version, entry.Value.ToArray(), entry.ExpiresAt)
            : entry;
}
