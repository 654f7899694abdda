using System.Collections.Concurrent;
using System.Net;
using Akka.Configuration;
using Akka.Event;
using Akka.Remote.Transport;
using KvNode.Remoting.Sockets;
using KvNode.Remoting.Tls;
using KvNode.Runtime;

namespace KvNode.Tests.Remoting;

/// <summary>A test of transports over loopback. The test actor gets their warnings and errors.</summary>
public abstract class TlsTransportTest : ActorTest
{
    private readonly List<SocketTransport> _transports = [];
    private readonly ConcurrentQueue<string> _blocked = new();

    protected TlsTransportTest()
        : base(ConfigLayers.Reference, loops: 1)
    {
        Sys.EventStream.Subscribe(TestActor, typeof(Error));
        Sys.EventStream.Subscribe(TestActor, typeof(Warning));
        NodeLoops.Of(Sys).All[0].OnBlocked = _blocked.Enqueue;
    }

    protected override void AfterAll()
    {
        Assert.True(Task.WhenAll(_transports.Select(one => one.Shutdown())).Wait(TimeSpan.FromSeconds(20)));
        base.AfterAll();
        Assert.Empty(_blocked);
    }

    /// <param name="claimed">The host that the caller claims to be.</param>
    private protected async Task<(End Caller, End Callee)> Connect(
        IPeerTrust? caller, IPeerTrust? callee, string claimed = "127.0.0.1")
    {
        var inbound = new Events<InboundAssociation>();
        var near = await Dial(caller, callee, claimed, inbound);
        var far = new End((await inbound.Next<InboundAssociation>()).Association);
        await far.Received.Next<InboundPayload>();
        Assert.True(far.Connection.Write(Handshake.From(far.Connection.LocalAddress)));
        await near.Received.Next<InboundPayload>();
        return (near, far);
    }

    private protected async Task Refused(IPeerTrust? caller, IPeerTrust? callee, string claimed = "127.0.0.1")
    {
        var inbound = new Events<InboundAssociation>();
        var failure = await Record.ExceptionAsync(
            async () => await (await Dial(caller, callee, claimed, inbound)).Received.Next<Disassociated>());
        Assert.True(failure is null or InvalidAssociationException, $"{failure}");
        Assert.Equal(0, inbound.Count);
    }

    private protected void BothLog(TlsNotice refusal) =>
        Logged($"): {refusal.Reason()}", $"the peer refused this node: {refusal.Reason()}");

    private protected void Logged(params string[] parts)
    {
        var lines = ReceiveN(parts.Length).Select(line => $"{((LogEvent)line).Message}").ToList();
        Assert.All(parts, part => Assert.Contains(lines, line => line.Contains(part, StringComparison.Ordinal)));
    }

    private async Task<End> Dial(
        IPeerTrust? caller, IPeerTrust? callee, string claimed, Events<InboundAssociation> inbound)
    {
        var (address, incoming) = await Transport(callee).Listen();
        incoming.SetResult(inbound);
        var near = Transport(caller);
        await near.Listen();
        var connection = await near.Associate(address);
        connection.Write(Handshake.From(new Address("ssl.tcp", Sys.Name, claimed, 1)));
        return new End(connection);
    }

    private protected SocketTransport Transport(IPeerTrust? trust)
    {
        _transports.Add(new(
            Sys,
            ConfigurationFactory.ParseString("hostname = 127.0.0.1, connection-timeout = 60s")
                .WithFallback(ConfigLayers.Reference.GetConfig("akka.remote.dot-netty.tcp")),
            _ => [IPAddress.Loopback], trust is null ? null : new PeerTls(trust)));
        return _transports[^1];
    }

    private protected sealed class End
    {
        public End(AssociationHandle connection)
        {
            Connection = (SocketConnection)connection;
            connection.ReadHandlerSource.SetResult(Received);
        }

        public SocketConnection Connection { get; }

        public Events<IHandleEvent> Received { get; } = new();
    }
}
