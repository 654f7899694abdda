namespace KvNode.Remoting.Sockets;

/// <summary>
/// The peers at the other end of an actor system's open connections, named as in their handshakes. It lets the node ask
/// about connections without reaching the transport, whose <see cref="ConnectionSet"/> owns them.
/// </summary>
internal sealed class ConnectedPeers : IExtension
{
    private readonly List<(string Peer, bool IsInbound, Task Ended)> _connections = [];

    public static ConnectedPeers Of(ActorSystem system) => system.WithExtension<ConnectedPeers, Provider>();

    public void Add(string peer, bool isInbound, Task ended)
    {
        lock (_connections)
        {
            _connections.RemoveAll(connection => connection.Ended.IsCompleted);
            _connections.Add((peer, isInbound, ended));
        }
    }

    public bool IsOutboundOnly(string peer)
    {
        lock (_connections)
        {
            var open = _connections.FindAll(connection => connection.Peer == peer && !connection.Ended.IsCompleted);
            return open.Count > 0 && !open.Exists(connection => connection.IsInbound);
        }
    }

    private sealed class Provider : ExtensionIdProvider<ConnectedPeers>
    {
        public override ConnectedPeers CreateExtension(ExtendedActorSystem system) => new();
    }
}
