namespace KvNode.Replica.Partitions;

/// <summary>A prepare whose promise is committed. It is a request, since its row may have to be loaded.</summary>
internal sealed record AnswerPrepare(PrepareReplica Prepare) : ReplicaRequest
{
    public override Key Key => Prepare.Key;
}
