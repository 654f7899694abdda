namespace KvNode.Storage.Rocks;

/// <summary>
/// The tombstones that a cursor has just returned one by one. Each page of a listing begins with some, and without them
/// the runs of two pages would not touch.
/// </summary>
internal sealed class TombstoneTrail
{
    private TombstoneRun? _run;

    /// <param name="previous">The key of the row just before this one.</param>
    public void Add(Key previous, Entry tombstone) => _run = _run is not null && _run.End.Equals(previous)
        ? _run.With(tombstone.Key.Partition) with { End = tombstone.Key, Last = tombstone, Rows = _run.Rows + 1 }
        : new TombstoneRun(previous, tombstone, rows: 1, new PartitionSet()).With(tombstone.Key.Partition);

    /// <summary>Returns the latest of them as a run, if there are any, and forgets them.</summary>
    public TombstoneRun? Take()
    {
        var run = _run;
        _run = null;
        return run;
    }
}
