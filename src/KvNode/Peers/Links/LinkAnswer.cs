using Akka.Actor;
using KvMessages.Client;

namespace KvNode.Peers.Links;

/// <summary>A replica's answer, on its way back over the link by which the question has come.</summary>
/// <param name="Number">The number of the question.</param>
/// <param name="AskedBy">The run id of the peer that asked.</param>
/// <param name="Reply">The answer.</param>
/// <param name="Memory">Pays for a large value while it waits for the link.</param>
internal sealed record LinkAnswer(uint Number, uint AskedBy, object Reply, MemoryLease? Memory)
    : INoSerializationVerificationNeeded;
