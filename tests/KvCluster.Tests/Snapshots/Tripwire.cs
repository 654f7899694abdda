using KvTesting.Network;

namespace KvCluster.Tests.Snapshots;

/// <summary>
/// Relays HTTP to some nodes, and holds up the connection that carries a given byte of their answers. So a test can
/// act in the middle of a command without racing it.
/// </summary>
internal sealed class Tripwire : IDisposable
{
    private readonly TaskCompletionSource<Node> _tripped = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource _cut = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly List<TcpProxy> _proxies;
    private long _bytesLeft;
    private bool _hasSeenBatch;
    private volatile bool _hasSeenViewClosed;

    public Tripwire(IEnumerable<Node> nodes, long bytes = long.MaxValue)
    {
        _bytesLeft = bytes;
        _proxies = [.. nodes.Select(ProxyOf)];
    }

    public string Urls => string.Join(',', _proxies.Select(proxy => $"http://{proxy.Address}"));

    /// <summary>Runs just before the first batch of puts is passed on, with the node that gets it.</summary>
    public Action<Node>? BeforeFirstBatch { get; init; }

    public bool HasSeenViewClosed => _hasSeenViewClosed;

    /// <summary>The node whose answer is held up.</summary>
    public Task<Node> Tripped => _tripped.Task;

    /// <summary>Closes that connection.</summary>
    public void Cut() => _cut.TrySetResult();

    public void Dispose() => _proxies.ForEach(proxy => proxy.Dispose());

    private TcpProxy ProxyOf(Node node) => new(() => new Route(node.HttpPort)
    {
        ToServer = (bytes, _) => PassRequest(node, bytes),
        ToCaller = (bytes, end) => PassAnswer(node, bytes, end),
    });

    private Task<byte[]> PassRequest(Node node, byte[] bytes)
    {
        // The empty batch that asks for the ring's time has no query.
        if (bytes.AsSpan().StartsWith("POST /v0/batch?"u8) && !Interlocked.Exchange(ref _hasSeenBatch, true))
            BeforeFirstBatch?.Invoke(node);
        if (bytes.AsSpan().StartsWith("DELETE /v0/view"u8))
            _hasSeenViewClosed = true;
        return Task.FromResult(bytes);
    }

    private async Task<byte[]> PassAnswer(Node node, byte[] bytes, CancellationToken end)
    {
        if (bytes.Length == 0 || Interlocked.Add(ref _bytesLeft, -bytes.Length) > 0 || !_tripped.TrySetResult(node))
            return bytes;
        await _cut.Task.WaitAsync(end);
        throw new IOException("The test has cut the connection.");
    }
}
