using System.Net;
using Microsoft.AspNetCore.Connections;

namespace KvNode.Admin.Pbm;

/// <summary>
/// Closes a connection for which <see cref="Clients"/> has no room before it accepts the next one, so that a burst
/// cannot use up the file descriptors. The HTTP port lets such a connection wait instead, because it can evict an idle
/// one. Here nothing is evicted, and a command may run for hours.
/// </summary>
internal sealed class CommandTransport(IConnectionListenerFactory sockets, Clients clients) : IConnectionListenerFactory
{
    public async ValueTask<IConnectionListener> BindAsync(
        EndPoint endpoint, CancellationToken cancellationToken = default) =>
        new Listener(await sockets.BindAsync(endpoint, cancellationToken), clients);

    private sealed class Listener(IConnectionListener inner, Clients clients) : IConnectionListener
    {
        public EndPoint EndPoint => inner.EndPoint;

        public async ValueTask<ConnectionContext?> AcceptAsync(CancellationToken cancellationToken = default)
        {
            while (await inner.AcceptAsync(cancellationToken) is { } connection)
            {
                if (clients.TryAdd(connection))
                    return connection;
                await connection.DisposeAsync();
            }

            return null;
        }

        public ValueTask UnbindAsync(CancellationToken cancellationToken = default) =>
            inner.UnbindAsync(cancellationToken);

        public ValueTask DisposeAsync() => inner.DisposeAsync();
    }
}
