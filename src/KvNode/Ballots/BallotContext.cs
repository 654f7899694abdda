using KvNode.Peers.Breaker;
using KvNode.Replica;
using KvNode.Requests;
using KvNode.Storage.State;

namespace KvNode.Ballots;

/// <summary>What the ballots of a node share. Read <see cref="ConditionalWrite"/> next.</summary>
/// <param name="State">This node's entries.</param>
/// <param name="RingGossiper">Raises the ring's level for the requests that need a higher one.</param>
internal sealed record BallotContext(
    Replication Replication, BallotSettings Settings, BallotMetrics Metrics, IEntryState State, OpenPromises Promises,
    IActorRef RingGossiper)
{
    private long _writeTicks;

    public KeyQueues Queues { get; } = new();

    public required Claims Claims { get; init; }

    /// <summary>
    /// Whether this node has its data of a partition. False from a loss of data, which includes the promises, until the
    /// partition is refilled.
    /// </summary>
    public required Func<HashRing, int, bool> IsWhole { get; init; }

    /// <summary>How long a majority took to store the entry of this node's last successful ballot.</summary>
    public TimeSpan WriteTime
    {
        get => TimeSpan.FromTicks(Volatile.Read(ref _writeTicks));
        set => Volatile.Write(ref _writeTicks, value.Ticks);
    }

    public string? WhyDown(RingMember node) => Replication.Peers[node].Condition is (HealthState.Open, var reason, _)
        ? $"{node.Address}: {reason ?? "the node is down"}"
        : null;

    /// <summary>Whether this node has promised the key to another node's ballot, which may be changing it.</summary>
    public bool IsContended(Key key) => (Claims.Of(key)?.Ballot ?? Promises.Of(key)?.Ballot) is { } ballot
        && ballot.Node != Replication.Peers.Self.Member.Ordinal;

    /// <summary>This node's copy of the key, if it has one in memory.</summary>
    public LocalCopy FindCopy(Key key)
    {
        var ring = Replication.Ring;
        if (!IsOwnerIn(ring, key) || !IsOwnerIn(ring.Former ?? ring, key))
            return default;
        var isInStep = IsWhole(ring, key.Partition) && !IsContended(key);
        if (State.TryPeek(key, out var held))
            return new LocalCopy(held, isInStep);
        // A load from a database takes as long as a quorum read, and has no other replica to turn to.
        return isInStep && State is not ILoadingState ? LocalCopy.OnDisk : default;
    }

    private bool IsOwnerIn(HashRing ring, Key key) =>
        ring.Owners(key.Partition, Replication.Settings.ReplicasIn(ring)).AsSpan()
            .Contains(Replication.Peers.Self.Member);
}
