using KvTesting.Network;

namespace KvCoordination.Tests.Support;

/// <summary>A loopback port in front of each node. While it is cut, it holds all bytes back and says nothing.</summary>
internal sealed class RingLink : IDisposable
{
    private readonly Link _link = new();
    private readonly List<TcpProxy> _proxies;
    private volatile bool _hasHeldBack;

    public RingLink(IEnumerable<Uri> nodes) =>
        _proxies = [.. nodes.Select(node => new TcpProxy(() => new(node.Port) { ToServer = Pass, ToCaller = Pass }))];

    public IEnumerable<Uri> Urls => _proxies.Select(proxy => new Uri($"http://{proxy.Address}"));

    public bool HasHeldBack => _hasHeldBack;

    public void Cut() => _link.Cut();

    public void Heal() => _link.Heal();

    public void Dispose() => _proxies.ForEach(proxy => proxy.Dispose());

    /// <summary>The end of a connection passes even a cut link.</summary>
    private async Task<byte[]> Pass(byte[] bytes, CancellationToken end)
    {
        if (bytes.Length == 0 || _link.Passable.IsCompleted)
            return bytes;
        _hasHeldBack = true;
        return await _link.Pass(bytes, end);
    }
}
