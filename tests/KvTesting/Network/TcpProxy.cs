using System.Net;
using System.Net.Sockets;
using System.Threading.Channels;

namespace KvTesting.Network;

/// <summary>
/// Forwards each connection to a loopback port along a <see cref="Route"/>. When one side closes or fails, it closes
/// the other. While nothing listens at the route's port, a caller is accepted and then cut off, rather than refused.
/// </summary>
public sealed class TcpProxy : IDisposable
{
    private const int ChunkSize = 16 * 1024;

    /// <summary>Bounded, so that a sender still notices a receiver that has stopped reading.</summary>
    private const int MaxDelayedChunks = 16 * 1024;

    private readonly Listener _listener;

    /// <param name="choose">Is called for each new connection.</param>
    /// <param name="port">0 = any free one.</param>
    public TcpProxy(Func<Route> choose, int port = 0)
        : this((_, _) => Task.FromResult(choose()), port)
    {
    }

    /// <param name="choose">May peek at the caller's bytes, and wait. The server is dialled only afterwards.</param>
    /// <param name="port">0 = any free one.</param>
    public TcpProxy(Func<Socket, CancellationToken, Task<Route>> choose, int port = 0) =>
        _listener = new(async (caller, end) => await Connect(caller, await choose(caller.Client, end), end), port);

    public int Port => _listener.Port;

    public string Address => _listener.Address;

    public void Dispose() => _listener.Dispose();

    private static async Task Connect(TcpClient caller, Route route, CancellationToken end)
    {
        using var server = new TcpClient();
        server.NoDelay = caller.NoDelay = true;
        await server.ConnectAsync(IPAddress.Loopback, route.Port, end);
        var near = caller.GetStream();
        var far = server.GetStream();
        await await Task.WhenAny(
            Pass(near, far, route.ToServer, route.Delay, end), Pass(far, near, route.ToCaller, route.Delay, end));
    }

    private static async Task Pass(
        Stream from, Stream to, Route.Hook? hook, Func<TimeSpan>? delay, CancellationToken end)
    {
        var inFlight = Channel.CreateBounded<Chunk>(delay is null ? 1 : MaxDelayedChunks);
        var receiving = Receive(from, inFlight.Writer, hook, delay, end);
        await foreach (var chunk in inFlight.Reader.ReadAllAsync(end))
        {
            await chunk.Due;
            await to.WriteAsync(chunk.Bytes, end);
        }

        await receiving;
    }

    private static async Task Receive(
        Stream from, ChannelWriter<Chunk> inFlight, Route.Hook? hook, Func<TimeSpan>? delay, CancellationToken end)
    {
        try
        {
            var buffer = new byte[ChunkSize];
            int length;
            do
            {
                length = await from.ReadAsync(buffer, end);
                var bytes = hook is null ? buffer[..length] : await hook(buffer[..length], end);
                if (bytes.Length > 0)
                    await inFlight.WriteAsync(new(bytes, delay is null ? Task.CompletedTask : Wait(delay(), end)), end);
            }
            while (length > 0);
        }
        finally
        {
            inFlight.Complete();
        }
    }

    /// <summary>A single timer may fire a few milliseconds early.</summary>
    private static async Task Wait(TimeSpan delay, CancellationToken end)
    {
        var clock = Stopwatch.StartNew();
        for (var left = delay; left > TimeSpan.Zero; left = delay - clock.Elapsed)
            await Task.Delay((int)Math.Ceiling(left.TotalMilliseconds), end);
    }

    private sealed record Chunk(byte[] Bytes, Task Due);
}
