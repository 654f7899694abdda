using KvMessages.Admin;

namespace KvMessages.Repair;

/// <summary>The answer to a <see cref="TreeRequest"/>.</summary>
public closed record TreeReply : ReplicaReply;

/// <param name="Partitions">In the order of the request.</param>
/// <param name="Copies">The node's <c>kv.replication.default-from</c>; 1,024 for <c>all</c>.</param>
/// <param name="Highest">No entry of the node is newer.</param>
/// <param name="HasMoved">The node has finished the present stage of a move; after a move, its cleanup.</param>
public sealed record Roots(IReadOnlyList<PartitionSummary> Partitions, int Copies, Version Highest, bool HasMoved)
    : TreeReply
{
    /// <summary>How the node's clients fare; null = it does not say.</summary>
    public RequestTally? Clients { get; init; }

    /// <summary>The node has yet to merge the backups of a restored ring.</summary>
    internal bool IsRestoring { get; init; }

    /// <summary>The content of the node's file <c>restore</c>; null if it has none, or was not asked.</summary>
    internal string? Restore { get; init; }

    /// <summary>Some damaged rows of these partitions, in <see cref="EntryStamp.Order"/>.</summary>
    internal IReadOnlyList<EntryStamp> Damaged { get; init; } = [];
}

/// <param name="Hashes">One for each of the <see cref="EntryStamp.Buckets"/>; 0 for an empty one.</param>
public sealed record Leaves(IReadOnlyList<ulong> Hashes) : TreeReply
{
    /// <summary>
    /// Sixteen hashes for each of <see cref="ReadLeaves.Parts"/>; <see cref="Hashes"/> then says nothing. It is empty
    /// if no parts were named.
    /// </summary>
    internal IReadOnlyList<ulong> Sixteenths { get; init; } = [];
}

/// <param name="Entries">In <see cref="EntryStamp.Order"/>. Only the last page may be empty.</param>
public sealed record Stamps(IReadOnlyList<EntryStamp> Entries, bool IsLast) : TreeReply;

public sealed record MarksRaised : TreeReply;
