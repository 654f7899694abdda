using System.Net;
using System.Net.Sockets;

namespace KvCluster.Tests.Snapshots;

/// <summary>
/// Relays HTTP to some nodes, and holds up the connection that carries a given byte of their answers. So a test can
/// act in the middle of a command without racing it.
/// </summary>
internal sealed class Tripwire : IAsyncDisposable
{
    private readonly TaskCompletionSource<Node> _tripped = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource _cut = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly CancellationTokenSource _stop = new();
    private readonly List<string> _urls = [];
    private readonly Task _serving;
    private long _bytesLeft;
    private bool _hasSeenBatch;
    private volatile bool _hasSeenViewClosed;

    public Tripwire(IEnumerable<Node> nodes, long bytes = long.MaxValue)
    {
        _bytesLeft = bytes;
        _serving = Task.WhenAll(nodes.Select(Serve));
    }

    public string Urls => string.Join(',', _urls);

    /// <summary>Runs just before the first batch is passed on to a node.</summary>
    public Action? BeforeFirstBatch { get; init; }

    public bool HasSeenViewClosed => _hasSeenViewClosed;

    /// <summary>The node whose answer is held up.</summary>
    public Task<Node> Tripped => _tripped.Task;

    /// <summary>Closes that connection.</summary>
    public void Cut() => _cut.TrySetResult();

    public async ValueTask DisposeAsync()
    {
        Cut();
        await _stop.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => _serving);
    }

    private async Task Serve(Node node)
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        _urls.Add($"http://{listener.LocalEndpoint}");
        while (true)
            _ = Relay(await listener.AcceptTcpClientAsync(_stop.Token), node);
    }

    /// <summary>Any failure reaches the command, as a closed connection.</summary>
    private async Task Relay(TcpClient accepted, Node node)
    {
        using var client = accepted;
        using var server = new TcpClient();
        await server.ConnectAsync(IPAddress.Loopback, node.HttpPort, _stop.Token);
        await Task.WhenAny(
            PassRequests(client.GetStream(), server.GetStream()),
            PassAnswers(server.GetStream(), client.GetStream(), node));
    }

    private async Task PassRequests(Stream from, Stream to)
    {
        var block = new byte[1 << 14];
        while (await from.ReadAsync(block, _stop.Token) is var count and > 0)
        {
            if (block.AsSpan(0, count).StartsWith("POST /v0/batch"u8) && !Interlocked.Exchange(ref _hasSeenBatch, true))
                BeforeFirstBatch?.Invoke();
            if (block.AsSpan(0, count).StartsWith("DELETE /v0/view"u8))
                _hasSeenViewClosed = true;
            await to.WriteAsync(block.AsMemory(0, count), _stop.Token);
        }
    }

    private async Task PassAnswers(Stream from, Stream to, Node node)
    {
        var block = new byte[1 << 14];
        while (await from.ReadAsync(block, _stop.Token) is var count and > 0)
        {
            if (Interlocked.Add(ref _bytesLeft, -count) <= 0 && _tripped.TrySetResult(node))
            {
                await _cut.Task;
                return;
            }

            await to.WriteAsync(block.AsMemory(0, count), _stop.Token);
        }
    }
}
