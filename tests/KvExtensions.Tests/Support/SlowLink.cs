using KvTesting.Network;

namespace KvExtensions.Tests.Support;

/// <summary>A way to one node of the ring, on which each connection has a limited rate.</summary>
internal sealed class SlowLink : IDisposable
{
    private readonly SharedRing _ring;
    private readonly int _bytesPerSecond;
    private readonly TcpProxy _proxy;
    private long _uploaded;

    public SlowLink(SharedRing ring, int bytesPerSecond)
    {
        _ring = ring;
        _bytesPerSecond = bytesPerSecond;
        _proxy = new(() => new Route(ring.Urls[0].Port) { ToServer = Upload, ToCaller = Carry });
    }

    public long Uploaded => Volatile.Read(ref _uploaded);

    public void Configure(KvClientOptions options)
    {
        _ring.Configure(options);
        options.Nodes.Clear();
        options.Nodes.Add(new UriBuilder(_ring.Urls[0]) { Port = _proxy.Port }.Uri);
    }

    public void Dispose() => _proxy.Dispose();

    private Task<byte[]> Upload(byte[] bytes, CancellationToken end)
    {
        Interlocked.Add(ref _uploaded, bytes.Length);
        return Carry(bytes, end);
    }

    private async Task<byte[]> Carry(byte[] bytes, CancellationToken end)
    {
        using var transfer = new PeriodicTimer(TimeSpan.FromMilliseconds(1 + (1000 * bytes.Length / _bytesPerSecond)));
        await transfer.WaitForNextTickAsync(end);
        return bytes;
    }
}
