using KvMessages.Sampling;

namespace KvNode.Ring;

/// <summary>A node of the ring.</summary>
/// <param name="Address">Where its remoting listens, as <c>host:port</c>: its identity.</param>
/// <param name="Ordinal">The permanent number that it writes into versions (<see cref="RingNode"/>).</param>
public sealed record RingMember(string Address, int Ordinal) : IReplicaNode
{
    /// <summary>
    /// The text whose hashes place its keys: the address, or how it was typed when an earlier release made the ring.
    /// </summary>
    public string PlacedAs { get; init; } = Address;

    public override string ToString() => Address;
}
