using KvMessages.Client;

namespace KvNode.Ballots;

/// <summary>
/// The state that a key had at some moment of a quorum read or a ballot. That moment also lies within every request
/// that was queued when the read or ballot began, so those can be refused without asking again.
/// </summary>
/// <param name="State">The answer to a condition that does not hold for that state.</param>
/// <param name="Arrivals">The <see cref="Turn.Number"/> of the last request that had arrived by then.</param>
internal sealed record Sighting(ConditionFailed State, long Arrivals)
{
    /// <param name="number">The request's <see cref="Turn.Number"/>.</param>
    public bool Refuses(long number, Condition? condition) =>
        number <= Arrivals && condition?.Holds(State.Tag) == false;
}
