namespace KvNode.Remoting.Sockets;

/// <summary>
/// The peers at the other end of an actor system's open connections, named as in their handshakes. It lets the node ask
/// about connections without reaching the transport, whose <see cref="ConnectionSet"/> owns them.
/// </summary>
internal sealed class ConnectedPeers(ITimeProvider clock) : IExtension
{
    private readonly List<(string Peer, bool IsInbound, Task Ended, PeerTraffic Traffic)> _connections = [];

    public TimeSpan Now => clock.MonotonicClock;

    public static ConnectedPeers Of(ActorSystem system) => system.WithExtension<ConnectedPeers, Provider>();

    /// <returns>What all open connections with that peer share.</returns>
    public PeerTraffic Add(string peer, bool isInbound, Task ended)
    {
        lock (_connections)
        {
            _connections.RemoveAll(connection => connection.Ended.IsCompleted);
            var traffic = TrafficWith(peer) ?? new PeerTraffic();
            _connections.Add((peer, isInbound, ended, traffic));
            return traffic;
        }
    }

    public bool HasTraffic(string peer, TimeSpan within)
    {
        lock (_connections)
            return TrafficWith(peer)?.HasFlowedSince(Now - within) == true;
    }

    public bool IsOutboundOnly(string peer)
    {
        lock (_connections)
        {
            var open = _connections.FindAll(connection => connection.Peer == peer && !connection.Ended.IsCompleted);
            return open.Count > 0 && !open.Exists(connection => connection.IsInbound);
        }
    }

    private PeerTraffic? TrafficWith(string peer) => _connections.Find(connection => connection.Peer == peer).Traffic;

    private sealed class Provider : ExtensionIdProvider<ConnectedPeers>
    {
        public override ConnectedPeers CreateExtension(ExtendedActorSystem system) => new(system.Scheduler);
    }
}
