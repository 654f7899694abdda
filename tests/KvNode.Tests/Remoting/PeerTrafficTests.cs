using KvNode.Remoting.Sockets;

namespace KvNode.Tests.Remoting;

public sealed class PeerTrafficTests
{
    private readonly PeerTraffic _traffic = new();

    [Fact]
    public void Receipts_are_paced_and_are_sent_only_for_a_while_after_a_large_frame()
    {
        int[] reads = [1_000, 1_050, 1_100, 9_000, 11_000];
        Assert.False(_traffic.OnRead(Ms(500)));

        _traffic.OnLargeFrame(Ms(1_000));

        Assert.Equal([1_000, 1_100, 9_000], Array.FindAll(reads, at => _traffic.OnRead(Ms(at))));
    }

    [Theory]
    [InlineData(1_500, 1_500, true)]
    [InlineData(1_500, 500, false)]
    [InlineData(500, 1_500, false)]
    public void Bytes_must_move_in_both_directions(int readAt, int receiptAt, bool hasFlowed)
    {
        _traffic.OnRead(Ms(readAt));
        _traffic.OnReceipt(Ms(receiptAt));

        Assert.Equal(hasFlowed, _traffic.HasFlowedSince(Ms(1_000)));
    }

    private static TimeSpan Ms(int count) => TimeSpan.FromMilliseconds(count);
}
