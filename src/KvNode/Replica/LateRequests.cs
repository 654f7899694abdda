using Akka.Actor;
using KvMessages.Replica;

namespace KvNode.Replica;

/// <summary>
/// Requests that a node's replicas have dropped, without an answer, because their deadline had passed: nobody waits any
/// more, and work for nobody is what keeps an overloaded node overloaded. Counted from every partition's thread.
/// </summary>
/// <param name="clock">The one that deadlines belong to: of the actor system.</param>
internal sealed class LateRequests(ITimeProvider clock)
{
    private long _dropped;

    public long Dropped => Interlocked.Read(ref _dropped);

    public bool IsLate(ReplicaRequest request) =>
        request.Deadline != TimeSpan.MaxValue && clock.MonotonicClock >= request.Deadline;

    public void CountDropped() => Interlocked.Increment(ref _dropped);
}
