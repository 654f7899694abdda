using Akka.Actor;

namespace KvNode.Peers;

/// <summary>
/// To the <see cref="PeerMonitor"/>: somebody else has news of that peer. Only what the peer itself says now counts.
/// </summary>
/// <param name="Node">Its name in the ring.</param>
internal sealed record LookAtPeer(string Node) : INoSerializationVerificationNeeded;
