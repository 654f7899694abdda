using Akka.Actor;
using KvMessages;
using KvMessages.Client;
using KvMessages.Replica;

namespace KvNode.Requests;

/// <summary>A quorum read that begins with a given replica, and answers with a <see cref="ReadOutcome"/>.</summary>
/// <param name="First">The replica's ordinal; null = any.</param>
/// <param name="Insists">No hedge replaces that replica: the read waits until it has answered or failed.</param>
internal sealed record DirectedRead(Key Key, int? First, bool Insists);

/// <param name="Newest">The entry behind the reply, even if it is a tombstone or has expired.</param>
/// <param name="Heard">The ordinals of the replicas that held nothing newer.</param>
internal sealed record ReadOutcome(ClientReply Reply, Change? Newest, IReadOnlyList<int> Heard)
    : INoSerializationVerificationNeeded;
