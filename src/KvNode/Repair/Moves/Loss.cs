using KvNode.Ring;

namespace KvNode.Repair.Moves;

/// <summary>The partitions that have lost a majority of their copies, and whose refills wait for an operator.</summary>
/// <param name="WithoutIntactCopy">How many of the partitions have no intact owner that answers.</param>
/// <param name="Nodes">The owners that have lost their copies, or are dead.</param>
/// <param name="Absent">Owners that have not answered, and so may still hold the writes.</param>
/// <param name="Acceptance">Lets the refills end with the data that is left.</param>
internal sealed record Loss(
    int Partitions, int WithoutIntactCopy, RingMember[] Nodes, RingMember[] Absent, AcceptLoss Acceptance);
