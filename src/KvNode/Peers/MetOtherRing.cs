using Akka.Actor;

namespace KvNode.Peers;

/// <summary>A request has shown that the node at this address works with another ring.</summary>
internal sealed record MetOtherRing(Address Address) : INoSerializationVerificationNeeded;
