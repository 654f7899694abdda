namespace KvNode.Repair;

/// <summary>How far a node is with one <see cref="TransferStage"/>.</summary>
internal sealed record TransferProgress(TransferStage Stage)
{
    public int PartitionsDone { get; init; }

    public int Partitions { get; init; }

    /// <summary>Partitions that wait for an operator to accept a loss (<see cref="Moves.LossRules"/>).</summary>
    public int PartitionsLost { get; init; }

    public long BytesDone { get; init; }

    /// <summary>Estimated from the sizes of the replicas.</summary>
    public long Bytes { get; init; }

    /// <summary>At the pace so far; null = there is none yet.</summary>
    public TimeSpan? TimeLeft { get; init; }

    /// <summary>What keeps the node from going on; null = nothing.</summary>
    public string? WaitsFor { get; init; }
}
