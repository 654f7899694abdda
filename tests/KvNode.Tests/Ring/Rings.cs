using KvNode.Membership;
using KvNode.Ring;

namespace KvNode.Tests.Ring;

/// <summary>Takes ring states through the stages of a move.</summary>
internal static class Rings
{
    public static RingState Copying(this RingState ring, params RingChange[] changes) =>
        new Together(changes).ApplyTo(ring, ring.Nodes[0], now: 5);

    public static RingState Switched(this RingState ring, params RingChange[] changes) =>
        RingMove.Advance(ring.Copying(changes));

    public static RingState Moved(this RingState ring, params RingChange[] changes) =>
        RingMove.Advance(ring.Switched(changes));
}
