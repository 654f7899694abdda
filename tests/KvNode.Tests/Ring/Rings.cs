namespace KvNode.Tests.Ring;

/// <summary>Takes ring states through the stages of a move.</summary>
internal static class Rings
{
    /// <summary>All nodes have started, at the given time, and know it of each other.</summary>
    public static RingState Started(this RingState ring, long at = 100) => ring.WithEach(node => node.Renew(at));

    public static RingState Identified(this RingState ring, ulong identity = 7, int copies = RingCopies.All) =>
        ring.With(new RingHeader(RingLevel.Identified, identity, RingCopies.Of(copies)));

    public static RingState Copying(this RingState ring, params RingChange[] changes) =>
        new Together(changes).ApplyTo(ring, ring.Nodes[0], now: 5);

    public static RingState Switched(this RingState ring, params RingChange[] changes) =>
        RingMove.Advance(ring.Copying(changes));

    public static RingState Moved(this RingState ring, params RingChange[] changes) =>
        RingMove.Advance(ring.Switched(changes));
}
