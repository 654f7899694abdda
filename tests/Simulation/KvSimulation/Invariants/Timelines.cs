namespace KvSimulation.Invariants;

/// <summary>A list of records for each key, in the order in which they have happened.</summary>
internal sealed class Timelines<TKey, TRecord>(Func<TRecord, Source> sourceOf)
    where TKey : notnull
{
    private readonly Dictionary<TKey, List<TRecord>> _records = [];

    public IReadOnlyCollection<TKey> Keys => _records.Keys;

    public IReadOnlyList<TRecord> this[TKey key] => _records.GetValueOrDefault(key) ?? [];

    public void Add(TKey key, TRecord record)
    {
        if (!_records.TryGetValue(key, out var records))
            _records[key] = records = [];
        records.Add(record);
    }

    /// <summary>The times are in ticks, and included.</summary>
    public IEnumerable<TRecord> Between(TKey key, long start, long end)
    {
        var records = _records.GetValueOrDefault(key) ?? [];
        // No two records compare as equal, so the search gives the place of the first one from the start on.
        var first = ~records.BinarySearch(
            default!, Comparer<TRecord>.Create((one, _) => sourceOf(one).At < start ? -1 : 1));
        return records.Skip(first).TakeWhile(one => sourceOf(one).At <= end);
    }
}
