namespace KvMessages.Sampling;

/// <summary>
/// Finds the busiest names in bounded memory, by Space-Saving (Metwally, Agrawal and El Abbadi, 2005): once all rows
/// are taken, a new name replaces the least busy one, whose count becomes the doubt about the new one. Of n requests,
/// no row lacks more than n / capacity, and every name with more than that has a row.
/// </summary>
/// <param name="capacity">The number of rows; at least 1.</param>
internal sealed class SpaceSaving(int capacity)
{
    private readonly Dictionary<LoadName, (LoadCounts Counts, long Uncounted)> _rows = [];

    /// <summary>Each name once, by a count that it has had. Counts only grow, so they are updated on demand.</summary>
    private readonly PriorityQueue<LoadName, long> _leastBusy = new();

    /// <summary>The count of the row that was replaced last, which no earlier one exceeds.</summary>
    private long _replaced;

    /// <param name="counts">Without requests, they add to an earlier request, and so take no row.</param>
    public void Add(LoadName name, LoadCounts counts)
    {
        if (_rows.TryGetValue(name, out var row))
        {
            _rows[name] = (row.Counts.Plus(counts), row.Uncounted);
            return;
        }

        if (counts.Requests == 0)
            return;
        if (_rows.Count == capacity)
            _replaced = RemoveLeastBusy();
        _rows.Add(name, (counts, _replaced));
        _leastBusy.Enqueue(name, counts.Requests + _replaced);
    }

    public Ranking ToRanking() =>
        new([.. _rows.Select(row => new LoadRow(row.Key, row.Value.Counts, row.Value.Uncounted))], _replaced);

    /// <returns>The most requests that the name may have had.</returns>
    private long RemoveLeastBusy()
    {
        while (_leastBusy.TryDequeue(out var name, out var queued))
        {
            var (counts, uncounted) = _rows[name];
            if (counts.Requests + uncounted == queued)
            {
                _rows.Remove(name);
                return queued;
            }

            _leastBusy.Enqueue(name, counts.Requests + uncounted);
        }

        throw new InvalidOperationException($"{_rows.Count} rows are taken, but none is queued");
    }
}
