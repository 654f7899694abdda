using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using System.Threading.Channels;

namespace KvTesting.Network;

/// <summary>
/// Forwards one loopback port to another, late. Like a long cable, it adds latency and does not limit throughput.
/// While nothing listens at the target, a caller is accepted and then cut off, rather than refused.
/// </summary>
internal sealed class SlowRelay : IDisposable
{
    private const int ChunkSize = 64 * 1024;

    /// <summary>Bounded, so that a sender still notices a receiver that has stopped reading.</summary>
    private const int MaxChunksInFlight = 4096;

    private readonly Listener _listener;
    private long _delayTicks;

    public SlowRelay(int port, int target)
    {
        Target = target;
        _listener = new Listener(Connect, port);
    }

    /// <summary>A change applies only to new connections.</summary>
    public int Target { get; set; }

    /// <summary>In each direction. A change also applies to open connections.</summary>
    public TimeSpan Delay
    {
        get => new(Volatile.Read(ref _delayTicks));
        set => Volatile.Write(ref _delayTicks, value.Ticks);
    }

    public void Dispose() => _listener.Dispose();

    private async Task Connect(TcpClient caller, CancellationToken end)
    {
        using var server = new TcpClient();
        server.NoDelay = caller.NoDelay = true;
        await server.ConnectAsync(IPAddress.Loopback, Target, end);
        var (near, far) = (caller.GetStream(), server.GetStream());
        await await Task.WhenAny(Pass(near, far, end), Pass(far, near, end));
    }

    private async Task Pass(Stream from, Stream to, CancellationToken end)
    {
        var inFlight = Channel.CreateBounded<Chunk>(MaxChunksInFlight);
        var receiving = Receive(from, inFlight.Writer, end);
        await foreach (var chunk in inFlight.Reader.ReadAllAsync(end))
        {
            await chunk.Due;
            await to.WriteAsync(chunk.Bytes, end);
        }

        await receiving;
    }

    private async Task Receive(Stream from, ChannelWriter<Chunk> inFlight, CancellationToken end)
    {
        try
        {
            var buffer = new byte[ChunkSize];
            while (await from.ReadAsync(buffer, end) is > 0 and var length)
                await inFlight.WriteAsync(new Chunk(buffer[..length], Elapse(Delay, end)), end);
        }
        finally
        {
            inFlight.Complete();
        }
    }

    /// <summary>A single timer may fire a few milliseconds early.</summary>
    private static async Task Elapse(TimeSpan delay, CancellationToken end)
    {
        var clock = Stopwatch.StartNew();
        for (var left = delay; left > TimeSpan.Zero; left = delay - clock.Elapsed)
            await Task.Delay((int)Math.Ceiling(left.TotalMilliseconds), end);
    }

    private sealed record Chunk(byte[] Bytes, Task Due);
}
