using KvMessages.Client;
using KvNode.Peers;

namespace KvNode.Tests.Releases;

/// <summary>A coordinator recognizes these failures by their text, which may come from another release.</summary>
public sealed class ComparedReasonsTests
{
    [Fact]
    public void The_reason_for_a_fenced_reply_keeps_its_text() =>
        Assert.Equal("the ring has changed meanwhile", FencedAsker.Overtaken.Reason);

    [Fact]
    public void The_reason_for_a_lack_of_memory_keeps_its_text() =>
        Assert.Equal("the memory for requests in flight is used up (kv.memory.in-flight)", MemoryLease.Refusal);
}
