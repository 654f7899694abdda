namespace KvMessages.Repair;

/// <summary>The GC watermark of a node's replica of a partition. See docs/design/repair.md.</summary>
/// <param name="RepairedAt">When the last repair with all nodes began, in Unix milliseconds; 0 = never.</param>
/// <param name="Floor">The cutoff: the replica accepts no client's write and no hint below this version.</param>
/// <param name="Settled">The replica has every live entry below this version, and needs no tombstone there.</param>
public readonly record struct RepairMark(long RepairedAt, Version Floor, Version Settled)
{
    /// <summary>The node's name for <see cref="Floor"/>, which is released.</summary>
    internal Version Cutoff => Floor;

    /// <summary>The greater of each field.</summary>
    public RepairMark Merge(RepairMark other) => new(
        Math.Max(RepairedAt, other.RepairedAt),
        Floor > other.Floor ? Floor : other.Floor,
        Settled > other.Settled ? Settled : other.Settled);
}
