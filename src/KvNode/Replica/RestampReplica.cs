using KvMessages;
using KvMessages.Replica;

namespace KvNode.Replica;

/// <summary>
/// Journal what is held of this key under the time at which it was written, if this node did not know that then. Asked
/// by this node alone.
/// </summary>
internal sealed record RestampReplica(Key Target) : ReplicaRequest
{
    public override Key Key => Target;
}
