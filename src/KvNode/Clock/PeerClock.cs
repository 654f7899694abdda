namespace KvNode.Clock;

/// <summary>Another node's clock.</summary>
/// <param name="Node">Its name in the ring.</param>
/// <param name="IsHeard">
/// Whether the node answers. A silent node has no vote, and its clock cannot move the ring's time forward.
/// </param>
/// <param name="RingTime">What the node takes for the ring's time; null if it does not know yet.</param>
internal sealed record PeerClock(string Node, ClockReading Reading, bool IsHeard, ClockReading? RingTime = null)
{
    /// <summary>The least that the node's <see cref="TimeFloor"/> is now; null = it has told of none lately.</summary>
    public long? Floor { get; init; }

    /// <summary>False if the node's release has no <see cref="TimeFloor"/>.</summary>
    public bool KnowsFloor { get; init; } = true;
}
