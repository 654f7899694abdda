using System.Collections.Immutable;

namespace KvNode.Storage.Scrub;

/// <summary>The damage that the <see cref="Scrubber"/> and lookups have found in a node's entry table.</summary>
internal sealed class KnownDamage
{
    /// <summary>The most damaged rows to remember from lookups.</summary>
    private const int MaxMet = 10_000;

    private ImmutableList<DamagedRange> _ranges = [];
    private ImmutableHashSet<Key> _met = [];
    private long _rows;

    public IReadOnlyList<DamagedRange> Ranges => Volatile.Read(ref _ranges);

    /// <summary>Damaged rows that the scrub found, plus those that lookups have since found elsewhere.</summary>
    public long Rows => Volatile.Read(ref _rows) + Volatile.Read(ref _met).Count;

    /// <summary>The number of key ranges that had lost rows before the node started.</summary>
    public int Lost { get; set; }

    /// <summary>Gets the key of each row that is found damaged, on any thread.</summary>
    public Action<Key>? OnDamagedRow { get; set; }

    /// <summary>A single figure for reports. A range counts as damage even if its rows cannot be counted.</summary>
    public long Count => Math.Max(Lost, Math.Max(Rows, Ranges.Count));

    public void Set(IEnumerable<DamagedRange> ranges, long rows)
    {
        Volatile.Write(ref _ranges, [.. ranges]);
        Volatile.Write(ref _rows, rows);
        Volatile.Write(ref _met, []);
    }

    /// <summary>Records that a lookup found this key's row damaged.</summary>
    public void Meet(Key key)
    {
        OnDamagedRow?.Invoke(key);
        if (Around(key) is null)
            ImmutableInterlocked.Update(ref _met, met => met.Count < MaxMet ? met.Add(key) : met);
    }

    /// <summary>Returns a damaged range that covers the key, or null.</summary>
    public DamagedRange? Around(Key key) => Volatile.Read(ref _ranges).Find(range => range.Covers(key));

    /// <summary>Returns a damaged range that overlaps the given range, or null.</summary>
    public DamagedRange? Within(Key from, Key? to) => Volatile.Read(ref _ranges).Find(range => range.Meets(from, to));
}
