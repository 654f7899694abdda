namespace KvNode.Remoting.Sockets;

/// <summary>
/// Bounds the inbound connections that have sent no handshake yet. The oldest gives way: a peer sends its handshake at
/// once, and refusing the newest would let idle connections lock it out.
/// </summary>
internal sealed class PendingHandshakes(int max)
{
    private readonly List<Stream> _sockets = [];

    /// <returns>The connection that the caller must close to make room, if any.</returns>
    public Stream? Add(Stream socket)
    {
        lock (_sockets)
        {
            _sockets.Add(socket);
            if (_sockets.Count <= max)
                return null;
            var oldest = _sockets[0];
            _sockets.RemoveAt(0);
            return oldest;
        }
    }

    /// <returns>False when the connection has had to give way.</returns>
    public bool Remove(Stream socket)
    {
        lock (_sockets)
            return _sockets.Remove(socket);
    }
}
