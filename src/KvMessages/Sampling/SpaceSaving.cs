namespace KvMessages.Sampling;

/// <summary>
/// Finds the names with the most work in bounded memory, by Space-Saving (Metwally, Agrawal and El Abbadi, 2005): once
/// all rows are taken, a new name replaces the least busy one, whose work becomes the doubt about the new one. Every
/// name with more than 1 / capacity of all work has a row.
/// </summary>
/// <param name="capacity">The number of rows; at least 1.</param>
internal sealed class SpaceSaving(int capacity)
{
    private readonly Dictionary<LoadName, (LoadCounts Counts, Doubt Doubt)> _rows = [];

    /// <summary>Each name once, by the work that it has had. Work only grows, so it is updated on demand.</summary>
    private readonly PriorityQueue<LoadName, long> _leastBusy = new();

    /// <summary>The most that any replaced name may have had.</summary>
    private Doubt _replaced;

    /// <param name="counts">Without work, they add to an earlier request, and so take no row.</param>
    public void Add(LoadName name, LoadCounts counts)
    {
        if (_rows.TryGetValue(name, out var row))
        {
            _rows[name] = (row.Counts.Plus(counts), row.Doubt);
            return;
        }

        if (counts.Work == 0)
            return;
        if (_rows.Count == capacity)
            RemoveLeastBusy();
        _rows.Add(name, (counts, _replaced));
        _leastBusy.Enqueue(name, counts.Work + _replaced.Work);
    }

    public Ranking ToRanking() => new(
        [.. _rows.Select(row => new LoadRow(row.Key, row.Value.Counts, row.Value.Doubt.Requests))], _replaced.Requests);

    private void RemoveLeastBusy()
    {
        while (_leastBusy.TryDequeue(out var name, out var queued))
        {
            var (counts, doubt) = _rows[name];
            if (counts.Work + doubt.Work == queued)
            {
                _rows.Remove(name);
                _replaced = new Doubt(queued, Math.Max(_replaced.Requests, counts.Requests + doubt.Requests));
                return;
            }

            _leastBusy.Enqueue(name, counts.Work + doubt.Work);
        }

        throw new InvalidOperationException($"{_rows.Count} rows are taken, but none is queued");
    }

    /// <summary>The most that a name may have had before it got its row.</summary>
    private readonly record struct Doubt(long Work, long Requests);
}
