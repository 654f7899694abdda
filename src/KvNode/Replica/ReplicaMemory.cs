using KvNode.Replica.Lookups;
using KvNode.Replica.Partitions;

namespace KvNode.Replica;

/// <summary>What outlives the actor <see cref="Replicas"/>, which restarts after an unexpected failure.</summary>
/// <param name="highest">Any version up to this one may be stored, and may have been read or promised.</param>
internal sealed class ReplicaMemory(Version highest, NodeLimits? limits = null)
{
    /// <summary>By partition.</summary>
    public IReadOnlyList<ReplicaState> States { get; } =
        [.. Enumerable.Range(0, Key.Partitions).Select(_ => new ReplicaState(highest, limits))];

    /// <summary>The open lookups, at most one for each key.</summary>
    public Dictionary<Key, DiskLookup> Lookups { get; } = [];
}
