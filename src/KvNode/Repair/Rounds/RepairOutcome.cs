using Akka.Actor;

namespace KvNode.Repair.Rounds;

/// <summary>The result of a <see cref="RepairRound"/>.</summary>
/// <param name="Repaired">How many of the partitions were repaired with all nodes.</param>
/// <param name="Copied">Entries that a replica lacked.</param>
/// <param name="Fault">Why the others were not; null = there are none.</param>
internal sealed record RepairOutcome(int Partitions, int Repaired, long Copied, string? Fault)
    : INoSerializationVerificationNeeded;
