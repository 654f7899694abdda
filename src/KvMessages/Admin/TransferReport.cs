namespace KvMessages.Admin;

/// <summary>A node's progress in one stage of a move, or in a refill.</summary>
/// <param name="Stage"><c>refilling</c>, <c>restoring</c>, <c>copying</c>, <c>catching-up</c> or
/// <c>shedding</c>.</param>
/// <param name="Partitions">All of the stage; 0 until the node has compared its trees with the others.</param>
/// <param name="Bytes">The size of keys and values, estimated from the sizes of the replicas.</param>
public sealed record TransferReport(string Stage, int PartitionsDone, int Partitions, long BytesDone, long Bytes)
{
    /// <summary>At the pace so far; null while there is none.</summary>
    public long? TimeLeftMs { get; init; }

    /// <summary>What keeps the node from going on; null = nothing.</summary>
    public string? WaitsFor { get; init; }

    /// <summary>
    /// The partitions that have lost a majority of their copies, and wait for <c>pbm kv accept-loss</c>; null = none.
    /// </summary>
    public int? PartitionsLost { get; init; }
}
