using Akka.Actor;
using KvMessages.Replica;

namespace KvNode.Peers.Links;

/// <summary>What a <see cref="PeerLink"/> is made for.</summary>
internal sealed record PeerLinkPlan
{
    /// <summary>The other node, as <c>host:port</c>.</summary>
    public required string Node { get; init; }

    /// <summary>Takes parcels there.</summary>
    public required IActorRef Other { get; init; }

    /// <summary>Another number after each start of this node, never 0.</summary>
    public required uint Run { get; init; }

    /// <summary>Bytes that remoting takes as one message.</summary>
    public required int MaxParcel { get; init; }

    /// <summary>Bytes of values that may be on their way to the other node as answers.</summary>
    public required long MaxOnTheWay { get; init; }

    /// <summary>Who answers such a question on this node.</summary>
    public required Func<ReplicaRequest, IActorRef> ReplicaFor { get; init; }
}
