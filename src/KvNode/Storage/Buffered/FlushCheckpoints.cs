namespace KvNode.Storage.Buffered;

/// <summary>Caches the table's checkpoints. A flush raises their ceilings; lookups read them from any thread.</summary>
internal sealed class FlushCheckpoints
{
    private readonly FlushMark[] _checkpoints = new FlushMark[Key.Partitions];

    public FlushCheckpoints(IEntryTable table)
    {
        for (var partition = 0; partition < _checkpoints.Length; partition++)
            _checkpoints[partition] = new FlushMark(partition, FlushMark.TakenOver, Version.None);
        foreach (var checkpoint in table.Marks)
            _checkpoints[checkpoint.Partition] = checkpoint;
    }

    /// <summary>No row of the table is newer.</summary>
    public Version Highest => new(_checkpoints.Max(checkpoint => checkpoint.Ceiling.Value));

    /// <summary>No row of the partition is newer.</summary>
    public Version CeilingOf(int partition) => Volatile.Read(ref _checkpoints[partition]).Ceiling;

    /// <summary>
    /// Returns the checkpoints of the entries' partitions, with ceilings raised to cover the entries. Sequence numbers
    /// are unchanged, since they refer to the former per-partition journals.
    /// </summary>
    public IReadOnlyList<FlushMark> Raised(IEnumerable<Entry> entries)
    {
        var raised = new FlushMark?[Key.Partitions];
        foreach (var entry in entries)
        {
            var partition = entry.Key.Partition;
            var checkpoint = raised[partition] ?? _checkpoints[partition];
            raised[partition] =
                entry.Version > checkpoint.Ceiling ? checkpoint with { Ceiling = entry.Version } : checkpoint;
        }

        return [.. raised.OfType<FlushMark>()];
    }

    /// <summary>Publishes checkpoints that have been written to the table.</summary>
    public void Set(IReadOnlyList<FlushMark> checkpoints)
    {
        foreach (var checkpoint in checkpoints)
            Volatile.Write(ref _checkpoints[checkpoint.Partition], checkpoint);
    }
}
