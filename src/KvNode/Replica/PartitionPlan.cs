using KvNode.Clock;

namespace KvNode.Replica;

/// <summary>What a <see cref="PartitionReplica"/> is made for.</summary>
/// <param name="State">Outlives the actor, which is made anew after an unexpected failure.</param>
internal sealed record PartitionPlan(HybridClock Clock, LocalReplica Store, ReplicaState State);
