using KvNode.Membership;

namespace KvSimulation.Faults;

/// <summary>Only the ring's version changes, as when a node is told to leave and to stay after all.</summary>
internal sealed record TurnTwice : RingChange
{
    public override RingState ApplyTo(RingState ring, RingNode self, long now) =>
        ring.With(self with { Turns = self.Turns + 2 });
}
