using KvNode.Lifecycle;

namespace KvNode.Peers.Links;

/// <summary>
/// What a <see cref="PeerLink"/> and its peer count on together, so it outlives a restart of the actor. A request with
/// an earlier one's number would get that one's answer.
/// </summary>
/// <param name="maxOnTheWay">The most bytes of values that may be in flight to the peer as answers.</param>
internal sealed class LinkSession(long maxOnTheWay, IShortages? shortages = null)
{
    private uint _last;

    public LinkFlow Flow { get; } = new(maxOnTheWay, shortages);

    /// <summary>The peer's run id, from its last parcel; 0 before the first one.</summary>
    public uint PeerRun { get; set; }

    public uint NextNumber() => ++_last;
}
