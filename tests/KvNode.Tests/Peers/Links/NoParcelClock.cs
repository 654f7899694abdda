using KvMessages.Wire;
using KvNode.Peers.Links;

namespace KvNode.Tests.Peers.Links;

/// <summary>For a link between nodes that tell each other no time.</summary>
internal sealed class NoParcelClock : IParcelClock
{
    public ToldTime? Told => null;

    public void Hear(ToldTime told) => Assert.Fail("no parcel has told a time");
}
