using System.Buffers;
using System.Net;
using System.Net.Sockets;
using System.Runtime.CompilerServices;
using Akka.Remote.Transport;
using Akka.TestKit;
using Google.Protobuf;
using KvMessages.Peer;
using KvMessages.Wire;
using KvNode.Access;
using KvNode.Lifecycle;
using KvNode.Remoting.Sockets;
using KvNode.Remoting.Tls;
using static KvTesting.Secure.TestCertificate;

namespace KvNode.Tests.Remoting;

public sealed class ValueFrameTransportTests : TlsTransportTest
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(20);
    private static readonly ByteString Probe = ByteString.CopyFromUtf8("probe");

    private readonly TestProbe _receiver;

    public ValueFrameTransportTests() => ConnectedPeers.Of(Sys).FrameReceiver = _receiver = CreateTestProbe();

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Values_arrive_whole_and_in_order_between_the_frames_of_remoting(bool hasTls)
    {
        var root = Authority();
        var credentials = new NodeCredentials(Node(root), [], [root]);
        var trust = hasTls ? new FolderTrust(() => credentials, new PeerNames([])) : null;
        var (caller, callee) = await Connect(trust, trust);
        ValueFrame[] frames = [FrameOf(16_384), FrameOf(120_000), FrameOf(32_768), FrameOf(1), FrameOf(65_537)];

        foreach (var frame in frames)
            Assert.True(caller.Connection.TrySend(frame) && caller.Connection.Write(Probe));
        Assert.True(caller.Connection.TrySend(frames[0]) && caller.Connection.TrySend(frames[1]));

        foreach (var frame in frames)
        {
            Assert.Equal(Probe, (await callee.Received.Next<InboundPayload>()).Payload);
            Expect(frame, within: TimeSpan.Zero);
        }

        Expect(frames[0]);
        Expect(frames[1]);
    }

    [Fact]
    public async Task Values_from_before_the_end_are_sent_and_later_ones_refused()
    {
        var (caller, peer) = await DialSocket(takesFrames: true);
        await using var stream = peer;
        var frame = FrameOf(ValueFrame.MinValueSize);
        var expected = new ArrayBufferWriter<byte>();
        for (var i = 0; i < 3; i++)
        {
            ValueFrameFormat.WriteStart(frame, expected);
            expected.Write(frame.Value.Span);
            Assert.True(caller.Connection.TrySend(frame));
        }

        caller.Connection.Close();

        Assert.False(caller.Connection.TrySend(frame));
        using var received = new MemoryStream();
        await stream.CopyToAsync(received).WaitAsync(Limit);
        Assert.Equal(expected.WrittenSpan, received.ToArray());
    }

    [Fact]
    public async Task A_new_TLS_session_loses_no_value()
    {
        var (old, next) = (Authority(), Authority());
        var credentials = new NodeCredentials(Node(old), [], [old]);
        var trust = new FolderTrust(() => credentials, new PeerNames([]));
        var (caller, callee) = await Connect(trust, trust);
        var session = callee.Connection.Tls!.Stream;
        var frame = FrameOf(100_000);

        credentials = new NodeCredentials(Node(next), [], [next]);

        for (var isRenewed = false; !isRenewed;)
        {
            isRenewed = callee.Connection.Tls.Stream != session;
            Assert.True(caller.Connection.TrySend(frame));
            Assert.True(caller.Connection.Tls!.Review(Sys.Scheduler.MonotonicClock, Limit));
            Assert.True(caller.Connection.TrySend(frame));
            Expect(frame);
            Expect(frame);
        }
    }

    [Fact]
    public async Task A_peer_whose_handshake_does_not_allow_them_gets_no_value_frames()
    {
        var (caller, peer) = await DialSocket(takesFrames: false);
        await using var stream = peer;

        Assert.False(caller.Connection.TrySend(FrameOf(100_000)));

        Assert.True(caller.Connection.Write(Probe));
        Assert.Equal(Probe, await Handshake.ReadAsync(stream, default).WaitAsync(Limit));
    }

    [Fact]
    public async Task Waiting_values_leave_remoting_its_room_and_are_freed_with_their_connection()
    {
        var (caller, peer) = await DialSocket(takesFrames: true);
        var values = Enumerable.Range(0, 32).Select(_ => Send(caller.Connection, 1 << 20)).ToList();
        Assert.True(caller.Connection.Write(Probe));

        await peer.DisposeAsync();

        await caller.Connection.Ended.WaitAsync(Limit);
        await AwaitConditionAsync(() =>
        {
            GC.Collect();
            return Task.FromResult(!values.Exists(value => value.IsAlive));
        });
        GC.KeepAlive(caller);
    }

    [Fact]
    public async Task No_value_passes_the_messages_for_which_remoting_has_no_room()
    {
        var (caller, peer) = await DialSocket(takesFrames: true);
        await using var stream = peer;
        // The peer reads nothing, so all that follows this value stays in the queue.
        Send(caller.Connection, 64 << 20);

        Assert.True(caller.Connection.Write(ByteString.CopyFrom(new byte[5 << 20])));

        Assert.False(caller.Connection.Write(Probe));
        Assert.False(caller.Connection.TrySend(FrameOf(100_000)));
    }

    [Theory]
    [InlineData(3)]
    [InlineData(11)]
    [InlineData(14)]
    [InlineData(100_014)]
    public async Task A_frame_that_is_cut_off_is_not_delivered(int length)
    {
        var (callee, peer) = await AcceptSocket();
        var frame = FrameOf(100_000);
        var writer = new ArrayBufferWriter<byte>();
        ValueFrameFormat.WriteStart(frame, writer);
        writer.Write(frame.Value.Span);

        await peer.WriteAsync(writer.WrittenMemory);
        await peer.WriteAsync(writer.WrittenMemory[..length]);
        await peer.DisposeAsync();

        await callee.Received.Next<Disassociated>();
        Expect(frame);
        Assert.False(_receiver.HasMessages);
    }

    [Theory]
    [InlineData(-1, 1)]
    [InlineData(1, -1)]
    [InlineData(int.MaxValue, int.MaxValue)]
    public async Task An_impossible_length_ends_the_connection(int parcel, int value)
    {
        var (callee, peer) = await AcceptSocket();
        await using var stream = peer;

        await stream.WriteAsync(new[] { -200, parcel, value }.SelectMany(BitConverter.GetBytes).ToArray());

        await callee.Received.Next<Disassociated>();
        Assert.False(_receiver.HasMessages);
    }

    [Fact]
    public void The_bytes_before_a_value_never_change()
    {
        var writer = new ArrayBufferWriter<byte>();

        ValueFrameFormat.WriteStart(FrameOf(0x4001), writer);

        Assert.Equal("38FFFFFF" + "03000000" + "01400000" + "010203", Convert.ToHexString(writer.WrittenSpan));
    }

    private static ValueFrame FrameOf(int size)
    {
        var value = new byte[size];
        new Random(size).NextBytes(value);
        return new ValueFrame(new Parcel(new byte[] { 1, 2, 3 }), value);
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static WeakReference Send(SocketConnection connection, int size)
    {
        var value = new byte[size];
        Assert.True(connection.TrySend(new ValueFrame(new Parcel(new byte[1]), value)));
        return new WeakReference(value);
    }

    private void Expect(ValueFrame sent, TimeSpan? within = null)
    {
        var (node, frame) = _receiver.ExpectMsg<FrameArrived>(within);
        Assert.Equal("127.0.0.1:1", node);
        Assert.Equal(sent.Parcel.Bytes.Span, frame.Parcel.Bytes.Span);
        Assert.Equal(sent.Value.Span, frame.Value.Span);
    }

    /// <summary>Connects a transport to a peer that only answers the handshake.</summary>
    private async Task<(End Caller, NetworkStream Peer)> DialSocket(bool takesFrames)
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        var address = new Address("tcp", Sys.Name, "127.0.0.1", ((IPEndPoint)listener.LocalEndpoint).Port);
        var transport = Transport(trust: null);
        var (own, _) = await transport.Listen();
        var caller = new End(await transport.Associate(address));
        Assert.True(caller.Connection.Write(Handshake.From(own)));
        var peer = new NetworkStream(await listener.AcceptSocketAsync(), ownsSocket: true);
        await Handshake.ReadAsync(peer, default).WaitAsync(Limit);
        Assert.False(caller.Connection.TrySend(FrameOf(1)));
        var answer = Handshake.From(address);
        await Handshake.WriteAsync(peer, takesFrames ? Handshake.WithValueFrames(answer) : answer, default);
        await caller.Received.Next<InboundPayload>();
        return (caller, peer);
    }

    private async Task<(End Callee, NetworkStream Peer)> AcceptSocket()
    {
        var (address, incoming) = await Transport(trust: null).Listen();
        var inbound = new Events<InboundAssociation>();
        incoming.SetResult(inbound);
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
        await socket.ConnectAsync(IPAddress.Loopback, address.Port!.Value);
        var peer = new NetworkStream(socket, ownsSocket: true);
        await Handshake.WriteAsync(peer, Handshake.From(address.WithPort(1)), default);
        var callee = new End((await inbound.Next<InboundAssociation>()).Association);
        await callee.Received.Next<InboundPayload>();
        return (callee, peer);
    }
}
