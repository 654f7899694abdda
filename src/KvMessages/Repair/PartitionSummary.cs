namespace KvMessages.Repair;

/// <summary>One node's copy of a partition.</summary>
/// <param name="IsWhole">False from the loss of the node's data until the partition is refilled.</param>
public readonly record struct PartitionSummary(TreeRoot Root, RepairMark Mark, bool IsWhole);
