namespace KvNode.Replica.Restamping;

/// <summary>
/// Asks a replica to journal the key's entry again under the time of its write, if the node did not know the time then.
/// Never sent between nodes.
/// </summary>
internal sealed record RestampReplica(Key Target) : ReplicaRequest
{
    public override Key Key => Target;
}
