using Akka.Actor;
using KvNode.Peers;
using KvNode.Storage;
using KvNode.Storage.Scrub;

namespace KvNode.Replica;

/// <summary>What a node's partitions share to keep their entries.</summary>
internal sealed record LocalReplica
{
    /// <summary>Of the actors that wait for a disk or a server: a thread for each.</summary>
    public const string Dispatcher = "akka.actor.storage-dispatcher";

    /// <summary>Of the first of the actors that look up rows.</summary>
    public const string LookupDispatcher = "akka.actor.lookup-dispatcher";

    public required IEntryState State { get; init; }

    /// <summary>What the state is in; without what is in memory. For the scrub.</summary>
    public required IEntryTable Table { get; init; }

    /// <summary>The <see cref="Replica.Journal"/>.</summary>
    public required IActorRef Journal { get; init; }

    /// <summary>Where the table is damaged, as far as that is known.</summary>
    public required KnownDamage Damage { get; init; }

    public required LateRequests Late { get; init; }

    /// <summary>Null = who works with another ring is served, too.</summary>
    public RingGuard? Guard { get; init; }
}
