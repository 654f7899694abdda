using System.Net;
using System.Net.Sockets;

namespace KvCoordination.Tests.Support;

/// <summary>A loopback port in front of each node. While it is cut, it holds all bytes back and says nothing.</summary>
internal sealed class Relay : IDisposable
{
    private readonly CancellationTokenSource _end = new();
    private readonly List<TcpListener> _listeners = [];
    private volatile TaskCompletionSource _passable = new();
    private int _heldBack;

    public Relay(IEnumerable<Uri> nodes)
    {
        Mend();
        foreach (var node in nodes)
        {
            var listener = new TcpListener(IPAddress.Loopback, 0);
            listener.Start();
            _listeners.Add(listener);
            _ = AcceptAsync(listener, node.Port);
        }
    }

    public IEnumerable<Uri> Urls => _listeners.Select(listener => new Uri($"http://{listener.LocalEndpoint}"));

    public bool HasHeldBack => Volatile.Read(ref _heldBack) > 0;

    public void Cut() => _passable = new(TaskCreationOptions.RunContinuationsAsynchronously);

    public void Mend() => _passable.TrySetResult();

    public void Dispose()
    {
        _end.Cancel();
        _listeners.ForEach(listener => listener.Dispose());
    }

    private async Task AcceptAsync(TcpListener listener, int port)
    {
        while (true)
            _ = ConnectAsync(await listener.AcceptTcpClientAsync(_end.Token), port);
    }

    /// <summary>Whatever fails closes both sides, which is all that the client needs to know.</summary>
    private async Task ConnectAsync(TcpClient accepted, int port)
    {
        using var client = accepted;
        using var node = new TcpClient { NoDelay = client.NoDelay = true };
        await node.ConnectAsync(IPAddress.Loopback, port, _end.Token);
        await Task.WhenAny(
            PassAsync(client.GetStream(), node.GetStream()), PassAsync(node.GetStream(), client.GetStream()));
    }

    private async Task PassAsync(Stream from, Stream to)
    {
        var buffer = new byte[16 * 1024];
        while (await from.ReadAsync(buffer, _end.Token) is > 0 and var length)
        {
            var passable = _passable.Task;
            if (!passable.IsCompleted)
                Interlocked.Increment(ref _heldBack);
            await passable.WaitAsync(_end.Token);
            await to.WriteAsync(buffer.AsMemory(0, length), _end.Token);
        }
    }
}
