using Akka.Actor;
using KvNode.Storage;
using KvNode.Storage.Scrub;

namespace KvNode.Replica;

/// <summary>The entries that this node holds: the state and the journal that all partitions share.</summary>
internal sealed record LocalReplica
{
    public required IEntryState State { get; init; }

    /// <summary>The table under the state, without the state's buffers or cache. The scrubber reads it.</summary>
    public required IEntryTable Table { get; init; }

    /// <summary>The <see cref="Replica.Journal"/>.</summary>
    public required IActorRef Journal { get; init; }

    public required KnownDamage Damage { get; init; }

    public required LateRequests Late { get; init; }
}
