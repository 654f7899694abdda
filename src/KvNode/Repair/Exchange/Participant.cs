using KvMessages.Repair;

namespace KvNode.Repair.Exchange;

/// <summary>A node in the exchange of one partition.</summary>
/// <param name="IsOwner">See <see cref="TreeRoots.IsOwner"/>.</param>
internal sealed record Participant(RingMember Node, Role Role, bool IsOwner, PartitionSummary Summary);

/// <summary>What an exchange does to a node's copy of a partition. Every copy is read.</summary>
internal enum Role
{
    /// <summary>Stays as it is.</summary>
    Source,

    /// <summary>Gets every entry that it lacks.</summary>
    Target,

    /// <summary>Is no replica, but has some keys, as after writes with a large <c>from</c>. They stay fresh.</summary>
    Stray,

    /// <summary>Loses each entry that all targets hold.</summary>
    Cleanup,
}
