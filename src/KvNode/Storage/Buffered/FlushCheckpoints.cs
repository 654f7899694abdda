using KvMessages;

namespace KvNode.Storage.Buffered;

/// <summary>Caches the table's marks. A flush raises their ceilings; lookups read them from any thread.</summary>
internal sealed class FlushCheckpoints
{
    private readonly FlushMark[] _marks = new FlushMark[Key.Partitions];

    public FlushCheckpoints(IEntryTable table)
    {
        for (var partition = 0; partition < _marks.Length; partition++)
            _marks[partition] = new FlushMark(partition, FlushMark.TakenOver, Version.None);
        foreach (var mark in table.Marks)
            _marks[mark.Partition] = mark;
    }

    /// <summary>No row of the table is newer.</summary>
    public Version Highest => new(_marks.Max(mark => mark.Ceiling.Value));

    /// <summary>No row of the partition is newer.</summary>
    public Version CeilingOf(int partition) => Volatile.Read(ref _marks[partition]).Ceiling;

    /// <summary>
    /// Returns the marks of the entries' partitions, with ceilings raised to cover the entries. Sequence numbers are
    /// unchanged, since they refer to the former per-partition journals.
    /// </summary>
    public IReadOnlyList<FlushMark> Raised(IEnumerable<Entry> entries)
    {
        var raised = new FlushMark?[Key.Partitions];
        foreach (var entry in entries)
        {
            var partition = entry.Key.Partition;
            var mark = raised[partition] ?? _marks[partition];
            raised[partition] = entry.Version > mark.Ceiling ? mark with { Ceiling = entry.Version } : mark;
        }

        return [.. raised.OfType<FlushMark>()];
    }

    /// <summary>Publishes marks that have been written to the table.</summary>
    public void Set(IReadOnlyList<FlushMark> marks)
    {
        foreach (var mark in marks)
            Volatile.Write(ref _marks[mark.Partition], mark);
    }
}
