using Akka.Actor;
using KvNode.Peers;

namespace KvNode.Hints;

/// <summary>A <see cref="HintDelivery"/> has done what it could.</summary>
/// <param name="Delivered">Hints that the peer has got.</param>
/// <param name="Fault">Why hints are left; null = all were delivered.</param>
internal sealed record DeliveryEnded(Peer Peer, int Delivered, string? Fault) : INoSerializationVerificationNeeded;
