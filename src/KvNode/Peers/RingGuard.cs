using Akka.Actor;
using KvMessages.Replica;

namespace KvNode.Peers;

/// <summary>
/// Keeps a node's replicas from serving who works with another ring: its quorums would not meet those of the others.
/// And from serving any other node too early.
/// </summary>
/// <param name="peers">Knows the ring that this node works with.</param>
/// <param name="keeper">Is told who works with another one: the two exchange what they know.</param>
internal sealed class RingGuard(PeerTable peers, IActorRef keeper)
{
    private static readonly ReplicaFailed TooEarly = new("has just started, and serves no other node yet");

    /// <summary>As <see cref="Clock.HybridClock.IsApart"/>.</summary>
    public Func<bool> IsApart { get; init; } = static () => false;

    /// <summary>True when the asker got <see cref="OtherRing"/> for an answer: nothing else is to be done.</summary>
    public bool TurnsAway(ReplicaRequest request, IActorRef asker, IActorRef replica)
    {
        var ring = peers.Ring;
        if (IsApart() && asker.Path.Address.HasGlobalScope)
        {
            // The same ring: who knows how asks again a little later.
            asker.Tell(request.Ring == 0 ? TooEarly : new OtherRing(ring.Version, ring.Id), replica);
            return true;
        }

        if (request.Ring == ring.Version || request.Ring == 0)
            return false;
        asker.Tell(new OtherRing(ring.Version, ring.Id), replica);
        keeper.Tell(new MetOtherRing(asker.Path.Address), replica);
        return true;
    }
}
