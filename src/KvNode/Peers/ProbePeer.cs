using Akka.Actor;

namespace KvNode.Peers;

/// <summary>Asks the <see cref="PeerMonitor"/> to probe a peer now. Only its own answer counts, not hearsay.</summary>
/// <param name="Node">Its name in the ring.</param>
internal sealed record ProbePeer(string Node) : INoSerializationVerificationNeeded;
