using KvNode.Peers;
using KvNode.Peers.Links;

namespace KvNode.Tests.Releases;

/// <summary>A released node recognizes these failures by their text, and this one by their kind.</summary>
public sealed class ComparedReasonsTests
{
    [Fact]
    public void A_fenced_reply_has_its_kind_and_the_released_text() => Assert.Equal(
        (FailureKind.RingChanged, "the ring has changed meanwhile"),
        (FencedAsker.Overtaken.Kind, FencedAsker.Overtaken.Reason));

    [Fact]
    public void A_lack_of_memory_has_its_kind_and_the_released_text() => Assert.Equal(
        (FailureKind.OutOfMemory, "the memory for requests in flight is used up (kv.memory.in-flight)"),
        (LinkMemory.Refused.Kind, LinkMemory.Refused.Reason));
}
