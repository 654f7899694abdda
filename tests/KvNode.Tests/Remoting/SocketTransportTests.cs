using System.Net;
using System.Net.Sockets;
using Akka.Configuration;
using Akka.Remote.Transport;
using Google.Protobuf;
using KvNode.Remoting.Sockets;
using KvTesting.Processes;

namespace KvNode.Tests.Remoting;

public sealed class SocketTransportTests : ActorTest
{
    private const int MaxFrame = 2_000_000;

    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(20);

    private static readonly IPAddress OtherLoopback = IPAddress.Parse("127.0.0.2");
    private static readonly ByteString Greeting = Handshake.From(new Address("tcp", "kv", "caller.test", 1));

    private readonly SocketTransport _near;
    private readonly SocketTransport _far;

    public SocketTransportTests()
        : base(ConfigLayers.Reference, loops: 1) => (_near, _far) = (Transport(), Transport());

    [Fact]
    public async Task Frames_of_all_sizes_arrive_in_order()
    {
        var (sender, received) = await Connect();
        int[] sizes = [0, 1, 5, 100_000, MaxFrame, 3];

        foreach (var size in sizes)
            await Until(() => sender.Write(ByteString.CopyFrom(new byte[size])));

        foreach (var size in sizes)
            Assert.Equal(size, (await received.Next<InboundPayload>()).Payload.Length);
    }

    [Fact]
    [OnlyOn(Systems.Linux)]
    public async Task A_loop_reads_small_frames_and_the_pool_large_ones()
    {
        var (sender, received) = await Connect();

        for (var round = 0; round < 2; round++)
        {
            await Eventually.Holds(() => IsReadOnLoop(size: 100), "a loop reads a small frame");
            Assert.False(await IsReadOnLoop(MaxFrame));
        }

        async Task<bool> IsReadOnLoop(int size)
        {
            await Until(() => sender.Write(ByteString.CopyFrom(new byte[size])));
            await received.Next<InboundPayload>();
            return received.Reader is not null;
        }
    }

    [Fact]
    public async Task What_was_written_before_the_end_arrives_and_then_the_end()
    {
        var (sender, received) = await Connect();

        Assert.True(sender.Write(ByteString.CopyFromUtf8("farewell")));
        ((SocketConnection)sender).Close();

        Assert.Equal("farewell", (await received.Next<InboundPayload>()).Payload.ToStringUtf8());
        await received.Next<Disassociated>();
        Assert.False(sender.Write(ByteString.CopyFromUtf8("too late")));
    }

    [Fact]
    public async Task Closing_ends_the_read_of_a_silent_peer()
    {
        var (address, incoming) = await _far.Listen();
        var connections = new Events<InboundAssociation>();
        incoming.SetResult(connections);
        using var silent = new TcpClient();
        await silent.ConnectAsync(address.Host, address.Port!.Value);
        await Handshake.WriteAsync(silent.GetStream(), Greeting, default);
        var first = (SocketConnection)(await connections.Next<InboundAssociation>()).Association;
        var received = Listen(first);
        await received.Next<InboundPayload>();
        await silent.GetStream().WriteAsync(new byte[sizeof(int)]);
        await received.Next<InboundPayload>();

        first.Close();

        await first.Ended.WaitAsync(Limit);
        await received.Next<Disassociated>();
    }

    [Fact]
    public async Task A_peer_that_reads_nothing_gets_a_bounded_amount_and_holds_up_no_end()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        await _near.Listen();
        var sender = (SocketConnection)await _near.Associate(AddressOf((IPEndPoint)listener.LocalEndpoint));
        var frame = ByteString.CopyFrom(new byte[1 << 20]);

        var written = 0;
        while (sender.Write(frame))
            Assert.InRange(++written, 1, 1_000);

        sender.Close();
        await sender.Ended.WaitAsync(Limit);
    }

    [Theory]
    [InlineData("GET / HTTP/1.1\r\n\r\n")]
    [InlineData("\0\0\u0002\0 a first frame of 128 KiB is no handshake")]
    public async Task A_caller_with_another_protocol_is_cut_off_and_others_are_served(string sent)
    {
        var (address, incoming) = await _far.Listen();
        var connections = new Events<InboundAssociation>();
        incoming.SetResult(connections);
        using var stranger = new TcpClient();
        await stranger.ConnectAsync(address.Host, address.Port!.Value);

        await stranger.GetStream().WriteAsync(System.Text.Encoding.ASCII.GetBytes(sent));

        await Closed(stranger);
        await _near.Listen();
        await Dial(address);
        await connections.Next<InboundAssociation>();
    }

    [Fact]
    public async Task Idle_strangers_give_way_to_each_other_and_to_a_peer()
    {
        var (address, incoming) = await _far.Listen();
        var connections = new Events<InboundAssociation>();
        incoming.SetResult(connections);
        await _near.Listen();
        var strangers = Enumerable.Range(0, 10).Select(_ => new TcpClient(address.Host, address.Port!.Value)).ToList();

        await Dial(address);

        await connections.Next<InboundAssociation>();
        await Task.WhenAll(strangers.SkipLast(3).Select(Closed));
        strangers.ForEach(stranger => stranger.Dispose());
    }

    [Fact]
    public async Task A_connection_to_the_wrong_node_reaches_remoting_on_neither_side()
    {
        var (address, incoming) = await _far.Listen();
        var connections = new Events<InboundAssociation>();
        incoming.SetResult(connections);
        await _near.Listen();

        await Listen(await Dial(address.WithHost("stale.test"))).Next<Disassociated>();

        Assert.Equal(0, connections.Count);
    }

    [Theory, Needs(Need.Linux)]
    [InlineData("refuses")]
    [InlineData("drops packets")]
    [InlineData("accepts and is silent")]
    [InlineData("is another node")]
    public async Task The_second_address_of_a_name_gets_its_turn_when_the_first(string fault)
    {
        var peer = new Address("tcp", "kv", "two.test", 1);
        using var right = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        using var first = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        using var filler = new TcpClient();
        right.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        var port = ((IPEndPoint)right.LocalEndPoint!).Port;
        first.Bind(new IPEndPoint(OtherLoopback, port));
        if (fault != "refuses")
            first.Listen(backlog: 0);
        if (fault == "drops packets")
            await filler.ConnectAsync(OtherLoopback, port);
        await _near.Listen();
        if (fault is "accepts and is silent" or "is another node")
        {
            var failed = Listen(await Dial(peer, port));
            if (fault == "is another node")
            {
                await using var stream = new NetworkStream(await first.AcceptAsync(), ownsSocket: true);
                await Answer(stream, peer.WithHost("other.test"), default);
                await failed.Next<Disassociated>();
            }
        }

        // No earlier, or it could win the first dial on a busy machine.
        right.Listen();
        var received = Listen(await Dial(peer, port));
        await using var accepted = new NetworkStream(await right.AcceptAsync().WaitAsync(Limit), ownsSocket: true);
        await Answer(accepted, peer, default);

        var answer = await received.Next<InboundPayload>();
        Assert.Equal("two.test:1", Handshake.Parse(answer.Payload)!.Node);
    }

    [Fact]
    public async Task A_port_where_nobody_listens_is_refused_with_its_address()
    {
        await _near.Listen();
        // Binding the port would keep others off it, but then macOS drops a call instead of refusing it.
        var nobody = AddressOf(new IPEndPoint(IPAddress.Loopback, FreePorts.Next()));

        var refusal = await Assert.ThrowsAsync<InvalidAssociationException>(() => _near.Associate(nobody));

        Assert.Contains($"{nobody.Port}", refusal.Message);
    }

    protected override void AfterAll()
    {
        Assert.True(Task.WhenAll(_near.Shutdown(), _far.Shutdown()).Wait(Limit));
        base.AfterAll();
    }

    private SocketTransport Transport() => new(
        Sys,
        ConfigurationFactory.ParseString(
            $"hostname = 127.0.0.1, port = 0, maximum-frame-size = {MaxFrame}b, connection-timeout = 60s, "
            + "max-pending-handshakes = 4"),
        host => host == "two.test" ? [OtherLoopback, IPAddress.Loopback] : [IPAddress.Loopback], tls: null);

    private async Task<AssociationHandle> Dial(Address address, int? port = null)
    {
        var connection = await _near.AssociateAsync(address, port ?? address.Port!.Value);
        Assert.True(connection.Write(Greeting));
        return connection;
    }

    private static async Task Answer(Stream stream, Address self, CancellationToken end)
    {
        await Handshake.ReadAsync(stream, end);
        await Handshake.WriteAsync(stream, Handshake.From(self), end);
    }

    private static Task Closed(TcpClient client) => Assert.ThrowsAnyAsync<IOException>(
        () => client.GetStream().ReadExactlyAsync(new byte[1]).AsTask().WaitAsync(Limit));

    private static Address AddressOf(IPEndPoint endpoint) => new("tcp", "kv", $"{endpoint.Address}", endpoint.Port);

    private async Task<(AssociationHandle Sender, Events<IHandleEvent> Received)> Connect()
    {
        var (address, incoming) = await _far.Listen();
        var connections = new Events<InboundAssociation>();
        incoming.SetResult(connections);
        await _near.Listen();
        var sender = await Dial(address);
        var received = Listen((await connections.Next<InboundAssociation>()).Association);
        await received.Next<InboundPayload>();
        return (sender, received);
    }

    private static Events<IHandleEvent> Listen(AssociationHandle connection)
    {
        var events = new Events<IHandleEvent>();
        connection.ReadHandlerSource.SetResult(events);
        return events;
    }

    /// <summary>Too much may wait to be sent for a moment.</summary>
    private static async Task Until(Func<bool> isDone)
    {
        while (!isDone())
            await Task.Yield();
    }
}
