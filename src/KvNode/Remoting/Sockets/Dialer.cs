using System.Net;
using System.Net.Sockets;
using System.Security.Authentication;
using Akka.Event;
using KvNode.Lifecycle;
using KvNode.Remoting.Tls;

namespace KvNode.Remoting.Sockets;

/// <summary>Opens a connection to one of a name's addresses.</summary>
/// <remarks>
/// The next address is also tried when one stays silent, or when the handshake shows that it leads to another node.
/// </remarks>
/// <param name="tls">Null when the nodes do not encrypt.</param>
/// <param name="log">Logs a refused certificate.</param>
/// <param name="isAnyNode">Any node may answer, so its certificate need not name the dialled host.</param>
internal sealed class Dialer(PeerTls? tls, ILoggingAdapter log, bool isAnyNode = false)
{
    /// <summary>The head start that an address gets before the next one is tried too.</summary>
    public static readonly TimeSpan AttemptDelay = TimeSpan.FromMilliseconds(250);

    public static bool IsFailure(Exception e) => e is SocketException or IOException or AuthenticationException
        or OperationCanceledException or ObjectDisposedException;

    /// <summary>The first address to connect wins, so a silent one does not use up the time of the others.</summary>
    /// <param name="host">The name that a certificate must have.</param>
    /// <returns>Fails as the last attempt did; see <see cref="IsFailure"/>.</returns>
    public async Task<Dialed> DialAsync(string host, IPAddress[] addresses, int port, CancellationToken cancellation)
    {
        if (!isAnyNode)
            tls?.Trust.Expect(host);
        using var race = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        var untried = new Queue<IPAddress>(addresses);
        var attempts = new List<Task<Dialed>>();
        while (true)
        {
            if (untried.TryDequeue(out var address))
                attempts.Add(ConnectAsync(host, address, port, race.Token));
            Task any = Task.WhenAny(attempts);
            await any.WaitAsync(AttemptDelay, CancellationToken.None)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (attempts.Find(attempt => attempt.IsCompleted) is not { } done)
                continue;
            attempts.Remove(done);
            if (!done.IsCompletedSuccessfully && attempts.Count + untried.Count > 0)
            {
                done.MayBeAbandoned();
                continue;
            }

            await race.CancelAsync();
            await Task.WhenAll(attempts.Select(DiscardAsync));
            return await done;
        }
    }

    private static async Task DiscardAsync(Task<Dialed> loser)
    {
        await ((Task)loser).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (loser.IsCompletedSuccessfully)
            await (await loser).DisposeAsync();
    }

    private async Task<Dialed> ConnectAsync(string host, IPAddress address, int port, CancellationToken cancellation)
    {
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
        try
        {
            if (address.AddressFamily == AddressFamily.InterNetworkV6 && !Socket.OSSupportsIPv6)
                throw new SocketException((int)SocketError.AddressFamilyNotSupported);
            await socket.ConnectAsync(address, port, cancellation);
            socket.NoDelay = true;
            var stream = new NetworkStream(socket, ownsSocket: true);
            var encrypted = tls is null ? null : await tls.ConnectAsync(stream, host, isAnyNode, log, cancellation);
            return new Dialed(address, stream, encrypted);
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }

    /// <param name="Network">Owns the socket.</param>
    internal sealed record Dialed(IPAddress Address, NetworkStream Network, TlsConnection? Tls) : IAsyncDisposable
    {
        public Stream Stream => Tls?.Stream ?? Network;

        public ValueTask DisposeAsync() => Tls?.DisposeAsync() ?? Network.DisposeAsync();
    }
}
