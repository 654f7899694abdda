using Akka.Remote;
using KvMessages.Wire;
using KvNode.Lifecycle;
using KvNode.Remoting.Sockets;

namespace KvNode.Remoting;

/// <summary>Reaches actors through Akka.Remote.</summary>
/// <param name="host">This node's host, as the ring spells it.</param>
internal sealed class AkkaRemoting(ActorSystem system, string host) : IRemoting
{
    private const string Tcp = "akka.remote.dot-netty.tcp.";

    private readonly IActorRefProvider _provider = ((ExtendedActorSystem)system).Provider;
    private readonly ConnectedPeers _connected = ConnectedPeers.Of(system);

    public string Address => $"{host}:{_provider.DefaultAddress.Port}";

    public uint Run { get; } = (uint)AddressUidExtension.Uid(system);

    public TimeSpan LongestDial { get; } = system.Settings.Config.GetTimeSpan(Tcp + "connection-timeout");

    public int MaxFrame { get; } =
        (int)(system.Settings.Config.GetByteSize(Tcp + "maximum-frame-size", null) ?? int.MaxValue);

    public IActorRef Resolve(string node, string name) => _provider.ResolveActorRef($"{SystemAt(node)}/user/{name}");

    public bool IsOneWay(string node) => _connected.IsOutboundOnly(NameOf(node));

    public bool HasTraffic(string node, TimeSpan within) => _connected.HasTraffic(NameOf(node), within);

    public bool TrySend(string node, ValueFrame frame) => _connected.OutboundTo(NameOf(node))?.TrySend(frame) == true;

    public void DeliverFramesTo(IActorRef receiver) => _connected.FrameReceiver = receiver;

    /// <remarks>A quarantine without the remote system's UID only closes the connections.</remarks>
    public void Disconnect(string node) =>
        ((IRemoteActorRefProvider)_provider).Quarantine(ActorPath.Parse(SystemAt(node)).Address, uid: null);

    private string NameOf(string node) => Handshake.NameOf(ActorPath.Parse(SystemAt(node)).Address);

    private string SystemAt(string node) => $"{_provider.DefaultAddress.Protocol}://{system.Name}@{node}";
}
