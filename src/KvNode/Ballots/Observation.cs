using KvMessages.Client;

namespace KvNode.Ballots;

/// <summary>
/// The state that a key had at some moment of a quorum read or a ballot. That moment also lies within every request
/// that was queued when the read or ballot began, so those can be refused without asking again.
/// </summary>
/// <param name="State">The answer to a condition that does not hold for that state.</param>
/// <param name="Arrivals">The <see cref="Turn.Number"/> of the last request that had arrived by then.</param>
internal sealed record Observation(ConditionFailed State, long Arrivals)
{
    /// <summary>
    /// The counter that a read has found; null = not known. Without it, the increments that wait at an exhausted bound
    /// would take a round trip each, one after the other.
    /// </summary>
    public long? Sum { get; init; }

    /// <param name="number">The request's <see cref="Turn.Number"/>.</param>
    /// <returns>Null if the request needs a read or a ballot of its own.</returns>
    public ClientReply? RefusalOf(long number, ClientRequest request)
    {
        if (number > Arrivals)
            return null;
        if (request.Condition?.Holds(State.Tag) == false)
            return State;
        return Sum is null ? null : Counter.ReplyIfRefused(Sum, request, State);
    }
}
