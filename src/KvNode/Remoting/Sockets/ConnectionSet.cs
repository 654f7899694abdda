namespace KvNode.Remoting.Sockets;

/// <summary>A transport's open connections, of which only some may have a thread. Thread-safe.</summary>
internal sealed class ConnectionSet(int readerThreads)
{
    private readonly HashSet<SocketConnection> _open = [];

    /// <summary>The open connections that have a thread.</summary>
    private int _readers;

    /// <summary>Keeps a new connection until it has ended.</summary>
    /// <param name="create">Is told whether the connection may have a thread.</param>
    public SocketConnection Add(Func<bool, SocketConnection> create)
    {
        SocketConnection connection;
        lock (_open)
        {
            connection = create(_readers < readerThreads);
            _readers += connection.Reader is null ? 0 : 1;
            _open.Add(connection);
        }

        _ = ForgetAsync(connection);
        return connection;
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
        {
            _open.Remove(connection);
            _readers -= connection.Reader is null ? 0 : 1;
        }
    }
}
