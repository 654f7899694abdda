using Akka.Actor;
using KvNode.Ring;

namespace KvNode.Membership;

/// <summary>
/// Asks a <see cref="RingKeeper"/> to change the ring. The answer is <see cref="RingChanged"/> once the change is
/// saved, or a <see cref="Status.Failure"/>, in which case no node uses it. A change moves no data.
/// </summary>
internal abstract record RingChange : INoSerializationVerificationNeeded
{
    /// <param name="ring">The ring as this node knows it.</param>
    /// <param name="self">The node that makes the change.</param>
    /// <param name="now">Milliseconds since the Unix epoch.</param>
    /// <exception cref="InvalidOperationException">This cannot be done, or not by this node.</exception>
    public abstract RingState ApplyTo(RingState ring, RingNode self, long now);
}

/// <summary>Takes a node into the ring.</summary>
internal sealed record TakeIn(string Address) : RingChange
{
    public override RingState ApplyTo(RingState ring, RingNode self, long now)
    {
        if (ring.Find(Address) is not null)
            return ring;
        var address = NodeAddress.Parse(Address)
            ?? throw new InvalidOperationException($"'{Address}' is no host:port, and so no node");
        if (self.HasLostData)
            throw new InvalidOperationException(
                $"{self.Address} has lost its data folder, and with it which ordinals it has given: ask another node");
        var taken = ring.Nodes.Select(node => node.Ordinal);
        // Ordinal 0 belongs to a first member and is never given out, so here it means none.
        var ordinal = Ordinals.GivenBy(self.Ordinal, ring.Founders).Except(taken).FirstOrDefault();
        return ordinal > 0
            ? ring.With(new RingNode(ordinal, address, RingStatus.Up, First: 0, Incarnation: 0))
            : throw new InvalidOperationException($"{self.Address} has no ordinal left to give: ask another node");
    }
}

/// <summary>Takes a node out of the ring, for ever: if it comes back, it has another ordinal.</summary>
internal sealed record TakeOut(string Address) : RingChange
{
    public override RingState ApplyTo(RingState ring, RingNode self, long now)
    {
        var address = NodeAddress.Canonical(Address);
        if (ring.Members is [var last] && last.Address == address)
            throw new InvalidOperationException($"{address} is the last node of the ring");
        return ring.Nodes.Where(node => node.Address == address)
            .Aggregate(ring, (state, node) => state.With(node with { Status = RingStatus.Removed }));
    }
}

/// <summary>Gives the node that is asked a new incarnation, as if it had begun with a new data folder.</summary>
internal sealed record Renew : RingChange
{
    public override RingState ApplyTo(RingState ring, RingNode self, long now) =>
        ring.With(self.Renew(Math.Max(now, self.Incarnation + 1)));
}

/// <summary>The node has saved the changed ring, and works with it.</summary>
/// <param name="Version">The ring's version.</param>
internal sealed record RingChanged(ulong Version) : INoSerializationVerificationNeeded;
