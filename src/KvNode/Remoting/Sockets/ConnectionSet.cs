namespace KvNode.Remoting.Sockets;

/// <summary>A transport's open connections. Thread-safe.</summary>
internal sealed class ConnectionSet
{
    private readonly HashSet<SocketConnection> _open = [];

    /// <summary>Keeps a new connection until it has ended.</summary>
    public void Add(SocketConnection connection)
    {
        lock (_open)
            _open.Add(connection);
        _ = ForgetAsync(connection);
    }

    public SocketConnection[] ToArray()
    {
        lock (_open)
            return [.. _open];
    }

    private async Task ForgetAsync(SocketConnection connection)
    {
        await connection.Ended;
        lock (_open)
            _open.Remove(connection);
    }
}
