namespace KvNode.Storage.Rocks;

/// <summary>A stretch of a table that holds nothing but tombstones.</summary>
/// <param name="After">The stretch begins after this key.</param>
/// <param name="Last">Its last row.</param>
/// <param name="Rows">How many it had when they were read; some may have been purged since.</param>
/// <param name="Partitions">Contains the partition of each row. It is never changed.</param>
internal sealed record TombstoneRun(Key After, Entry Last, int Rows, PartitionSet Partitions)
{
    /// <summary>This run and the one that begins where it ends.</summary>
    public TombstoneRun Then(TombstoneRun next)
    {
        var partitions = new PartitionSet();
        partitions.Add(Partitions);
        partitions.Add(next.Partitions);
        return new(After, next.Last, Rows + next.Rows, partitions);
    }
}
