namespace KvNode.Ballots;

/// <summary>
/// The state that a key had at some moment during a quorum read or a ballot. A request that was already queued when the
/// read or ballot began was running at that moment too, so this state may refuse it without another read.
/// </summary>
/// <param name="State">The answer to a condition that does not hold for that state.</param>
/// <param name="Arrivals">The <see cref="Turn.Number"/> of the last request that had arrived when the read or ballot
/// began.</param>
internal sealed record Observation(ConditionFailed State, long Arrivals)
{
    /// <summary>
    /// The counter's value, if a read has found it; null = not known. Without it, the increments queued for a counter
    /// that has reached its bound would be refused one by one, with a round trip each.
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
