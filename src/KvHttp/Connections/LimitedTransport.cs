using System.Net;
using Microsoft.AspNetCore.Connections;

namespace KvHttp.Connections;

/// <summary>
/// Accepts the next connection only when the last one has a slot. The others wait in the kernel's backlog, where they
/// take no descriptor. Middleware would come too late: Kestrel accepts a whole burst before any of it runs.
/// </summary>
internal sealed class LimitedTransport(IConnectionListenerFactory sockets, ConnectionLimit limit, TimeProvider time)
    : IConnectionListenerFactory
{
    private static readonly TimeSpan RetryInterval = TimeSpan.FromMilliseconds(5);

    public async ValueTask<IConnectionListener> BindAsync(
        EndPoint endpoint, CancellationToken cancellationToken = default) =>
        new Listener(await sockets.BindAsync(endpoint, cancellationToken), limit, time);

    private sealed class Listener(IConnectionListener inner, ConnectionLimit limit, TimeProvider time)
        : IConnectionListener
    {
        private volatile bool _isUnbound;

        public EndPoint EndPoint => inner.EndPoint;

        public async ValueTask<ConnectionContext?> AcceptAsync(CancellationToken cancellationToken = default)
        {
            var connection = await inner.AcceptAsync(cancellationToken);
            if (connection is null || limit.TryAdd(connection))
                return connection;
            using var retry = new PeriodicTimer(RetryInterval, time);
            while (!_isUnbound && await retry.WaitForNextTickAsync(CancellationToken.None))
            {
                if (limit.TryAdd(connection))
                    return connection;
            }

            await connection.DisposeAsync();
            return null;
        }

        public ValueTask UnbindAsync(CancellationToken cancellationToken = default)
        {
            _isUnbound = true;
            return inner.UnbindAsync(cancellationToken);
        }

        public ValueTask DisposeAsync() => inner.DisposeAsync();
    }
}
