using Akka.Actor;
using KvNode.Storage;
using KvNode.Storage.Scrub;

namespace KvNode.Replica;

/// <summary>The entries that this node holds: the state and the journal that all partitions share.</summary>
internal sealed record LocalReplica
{
    public required IEntryState State { get; init; }

    /// <summary>What the state is in; without what is in memory. For the scrub.</summary>
    public required IEntryTable Table { get; init; }

    /// <summary>The <see cref="Replica.Journal"/>.</summary>
    public required IActorRef Journal { get; init; }

    /// <summary>Where the table is damaged, as far as that is known.</summary>
    public required KnownDamage Damage { get; init; }

    public required LateRequests Late { get; init; }
}
