using System.Buffers;
using System.Net;
using System.Net.Sockets;
using KvPlatform.Loops;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;

namespace KvHttp.Connections;

/// <summary>Takes the place of Kestrel's sockets, and gives each connection to one of the node's loops.</summary>
/// <param name="nextLoop">See <see cref="NodeParts.NextLoop"/>.</param>
internal sealed class LoopTransport(
    SocketTransportOptions options, IMemoryPoolFactory<byte> pools, Func<Loop?> nextLoop, TimeProvider time)
    : IConnectionListenerFactory
{
    private static readonly TimeSpan PauseAfterError = TimeSpan.FromMilliseconds(5);

    public ValueTask<IConnectionListener> BindAsync(EndPoint endpoint, CancellationToken cancellationToken = default)
    {
        var socket = options.CreateBoundListenSocket(endpoint);
        socket.Listen(options.Backlog);
        return new(new Listener(socket, options, pools.Create(new() { Owner = "kestrel" }), nextLoop, time));
    }

    private sealed class Listener(
        Socket listener, SocketTransportOptions options, MemoryPool<byte> memory, Func<Loop?> nextLoop,
        TimeProvider time) : IConnectionListener
    {
        public EndPoint EndPoint { get; } = listener.LocalEndPoint!;

        /// <returns>Null once the port is closed.</returns>
        public async ValueTask<ConnectionContext?> AcceptAsync(CancellationToken cancellationToken = default)
        {
            while (true)
            {
                Socket? socket = null;
                try
                {
                    socket = await listener.AcceptAsync(cancellationToken);
                    socket.NoDelay = options.NoDelay;
                    return new LoopConnection(socket, nextLoop(), memory, options);
                }
                catch (Exception e) when (socket is not null && e is SocketException or IOException)
                {
                    // The client has gone already.
                    socket.Dispose();
                }
                catch (Exception e) when (e is ObjectDisposedException
                    or SocketException { SocketErrorCode: SocketError.OperationAborted })
                {
                    return null;
                }
                catch (SocketException)
                {
                    // Usually the process is out of descriptors, which the node's readiness reports.
                    using var pause = new PeriodicTimer(PauseAfterError, time);
                    await pause.WaitForNextTickAsync(cancellationToken);
                }
            }
        }

        public ValueTask UnbindAsync(CancellationToken cancellationToken = default)
        {
            listener.Dispose();
            return default;
        }

        public ValueTask DisposeAsync()
        {
            listener.Dispose();
            memory.Dispose();
            return default;
        }
    }
}
