namespace KvNode.Storage.Rocks;

/// <summary>A stretch of a table that holds nothing but tombstones.</summary>
/// <param name="After">The stretch begins after this key.</param>
/// <param name="End">The key of <paramref name="Last"/>. Without that, the stretch ends before this key.</param>
/// <param name="Last">Its last row; null if the run was cut, so that this is unknown.</param>
/// <param name="Rows">An estimate of how many it has.</param>
/// <param name="Partitions">Contains the partition of each row. It is never changed.</param>
internal sealed record TombstoneRun(Key After, Key End, Entry? Last, long Rows, PartitionSet Partitions)
{
    public TombstoneRun(Key after, Entry last, long rows, PartitionSet partitions)
        : this(after, last.Key, last, rows, partitions)
    {
    }

    /// <summary>Whether the run does not end before the key.</summary>
    public bool Reaches(Key key) => End.CompareTo(key) is var order && (order > 0 || (order == 0 && Last is not null));

    /// <summary>The part below a key that the run <see cref="Reaches"/>.</summary>
    public TombstoneRun Before(Key key) => this with { End = key, Last = null };

    /// <summary>The run once it has a further tombstone of that partition.</summary>
    public TombstoneRun With(int partition)
    {
        if (Partitions.Contains(partition))
            return this;
        var partitions = new PartitionSet(Partitions.Bits.ToArray());
        partitions.Add(partition);
        return this with { Partitions = partitions };
    }

    /// <summary>The union with a run that overlaps or touches this one.</summary>
    public TombstoneRun Join(TombstoneRun other)
    {
        var partitions = new PartitionSet(Partitions.Bits.ToArray());
        partitions.Add(other.Partitions);
        var first = After.CompareTo(other.After) <= 0 ? this : other;
        var last = Reaches(other.End) ? this : other;
        var rows = End.Equals(other.After) || other.End.Equals(After) ? Rows + other.Rows : Math.Max(Rows, other.Rows);
        return last with { After = first.After, Rows = rows, Partitions = partitions };
    }
}
