using Google.Protobuf;
using KvMessages.Client;
using Proto = KvMessages.Wire.Proto;

namespace KvMessages.Tests.Wire;

public sealed class FailureFormatTests
{
    [Theory]
    [InlineData("the ring has changed meanwhile", "RingChanged")]
    [InlineData("the memory for requests in flight is used up (kv.memory.in-flight)", "OutOfMemory")]
    [InlineData("unknown manifest 'RC': was this written by a newer release?", "UnknownMessage")]
    [InlineData("the journal is full", "Unspecified")]
    public void The_text_of_a_released_node_gives_the_kind(string reason, string kind) =>
        Assert.Equal(kind, Read(new Proto.ReplicaFailed { Reason = reason }).Kind.ToString());

    [Theory]
    [InlineData(1u, "RingChanged")]
    [InlineData(2u, "OutOfMemory")]
    [InlineData(3u, "UnknownMessage")]
    [InlineData(uint.MaxValue, "Unspecified")]
    public void The_text_is_ignored_when_a_kind_was_sent(uint sent, string kind) =>
        Assert.Equal(kind, Read(new Proto.ReplicaFailed { Reason = MemoryLease.Refusal, Kind = sent }).Kind.ToString());

    [Fact]
    public void A_failure_constructed_without_a_kind_arrives_with_one_and_is_still_equal()
    {
        var sent = new ReplicaFailed(MemoryLease.Refusal);

        var received = Read(FailureFormat.Write(sent));

        Assert.Equal(FailureKind.OutOfMemory, received.Kind);
        Assert.Equal((sent, sent.GetHashCode()), (received, received.GetHashCode()));
    }

    private static ReplicaFailed Read(Proto.ReplicaFailed proto) =>
        Assert.IsType<ReplicaFailed>(MessageFormat.Read(proto.ToByteArray(), "F"));
}
