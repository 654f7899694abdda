namespace KvMessages.Repair;

/// <summary>A request about a node's hash trees. Each may be answered with <see cref="ReplicaFailed"/>.</summary>
public closed record TreeRequest : ReplicaRequest
{
    private static readonly Key Lowest = Key.FromUtf8([0]);

    /// <summary>The lowest key: like a scan, the request covers many.</summary>
    public override Key Key => Lowest;
}

/// <summary>The answer is <see cref="Roots"/>.</summary>
public sealed record ReadRoots(IReadOnlyList<int> Partitions) : TreeRequest
{
    /// <summary>The answer waits until the promises that are open in these partitions are closed.</summary>
    public bool AwaitsPromises { get; init; }

    /// <summary>Asks for <see cref="Roots.Restore"/>.</summary>
    internal bool WantsRestore { get; init; }
}

/// <summary>The answer is <see cref="Leaves"/>.</summary>
public sealed record ReadLeaves(int Partition) : TreeRequest
{
    /// <summary>Asks for <see cref="Leaves.Sixteenths"/> instead.</summary>
    internal TreeParts? Parts { get; init; }
}

/// <summary>Asks for one page of the entries in some buckets. The answer is <see cref="Stamps"/>.</summary>
/// <param name="Buckets">Ascending.</param>
/// <param name="After">The last key of the previous page; null for the first page.</param>
public sealed record ReadStamps(int Partition, IReadOnlyList<int> Buckets, Key? After) : TreeRequest
{
    /// <summary>Only these parts of the buckets are wanted.</summary>
    internal TreeParts? Parts { get; init; }
}

/// <summary>Merges watermarks into those of the node, durably. The answer is <see cref="MarksRaised"/>.</summary>
/// <param name="Marks">One for each of the partitions.</param>
public sealed record RaiseMarks(IReadOnlyList<int> Partitions, IReadOnlyList<RepairMark> Marks) : TreeRequest;
