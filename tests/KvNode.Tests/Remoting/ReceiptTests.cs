using System.Net.Sockets;
using Akka.Configuration;
using Akka.Remote.Transport;
using Google.Protobuf;
using KvNode.Remoting.Sockets;

namespace KvNode.Tests.Remoting;

public sealed class ReceiptTests() : ActorTest(ConfigLayers.Reference)
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(20);
    private static readonly Address Caller = new("tcp", "kv", "caller.test", 1);

    [Fact]
    public async Task Half_a_large_frame_gets_a_receipt_and_remoting_sees_none()
    {
        using var transport = new SocketTransport(Sys, ConfigurationFactory.ParseString(
            "hostname = 127.0.0.1, port = 0, max-pending-handshakes = 1"));
        var (address, incoming) = await transport.Listen();
        var connections = new Events<InboundAssociation>();
        var received = new Events<IHandleEvent>();
        incoming.SetResult(connections);
        using var caller = new TcpClient(address.Host!, address.Port!.Value);
        var stream = caller.GetStream();
        await Handshake.WriteAsync(stream, Handshake.From(Caller), default);
        var connection = (await connections.Next<InboundAssociation>()).Association;
        connection.ReadHandlerSource.SetResult(received);
        await received.Next<InboundPayload>();
        connection.Write(Handshake.From(address));
        await Handshake.ReadAsync(stream, default).WaitAsync(Limit);
        var half = new byte[50_000];

        await stream.WriteAsync(BitConverter.GetBytes(2 * half.Length));
        await stream.WriteAsync(half);

        Assert.Equal(PeerTraffic.Receipt, await Handshake.ReadAsync(stream, default).WaitAsync(Limit));
        Assert.False(HasTraffic());

        await stream.WriteAsync(half);
        await Handshake.WriteAsync(stream, PeerTraffic.Receipt, default);
        await Handshake.WriteAsync(stream, ByteString.CopyFromUtf8("next"), default);

        Assert.Equal(2 * half.Length, (await received.Next<InboundPayload>()).Payload.Length);
        Assert.Equal("next", (await received.Next<InboundPayload>()).Payload.ToStringUtf8());
        Assert.True(HasTraffic());
        await transport.Shutdown();
    }

    private bool HasTraffic() => ConnectedPeers.Of(Sys).HasTraffic(Handshake.NameOf(Caller), TimeSpan.FromHours(1));
}
