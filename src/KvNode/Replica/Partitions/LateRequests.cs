namespace KvNode.Replica.Partitions;

/// <summary>
/// Detects and counts requests whose deadline has passed. Replicas drop them without an answer: the sender no longer
/// waits, and wasted work keeps an overloaded node overloaded. Thread-safe.
/// </summary>
/// <param name="clock">The actor system's clock, to which deadlines refer.</param>
internal sealed class LateRequests(ITimeProvider clock)
{
    private long _dropped;

    public long Dropped => Interlocked.Read(ref _dropped);

    public bool IsLate(ReplicaRequest request) =>
        request.Deadline != TimeSpan.MaxValue && clock.MonotonicClock >= request.Deadline;

    public void CountDropped() => Interlocked.Increment(ref _dropped);
}
