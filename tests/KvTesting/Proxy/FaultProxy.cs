using System.Net.Sockets;
using System.Text;
using KvTesting.Network;

namespace KvTesting.Proxy;

/// <summary>One URL of a client. It reads each request whole, and hands it to its <see cref="Traffic"/>.</summary>
public sealed class FaultProxy : IDisposable
{
    private readonly Traffic _traffic;
    private Listener _listener;

    /// <param name="port">0 = any free one, which another socket may take while the proxy is stopped.</param>
    public FaultProxy(Traffic traffic, Uri node, int port = 0)
    {
        _traffic = traffic;
        Node = node;
        _listener = new(Serve, port);
    }

    public Uri Node { get; }

    public string Url => $"http://{_listener.Address}";

    /// <summary>Closes its connections, and refuses new ones.</summary>
    public void Stop() => _listener.Dispose();

    public void Restart() => _listener = new(Serve, _listener.Port);

    public void Dispose() => Stop();

    private async Task Serve(TcpClient caller, CancellationToken end)
    {
        caller.NoDelay = true;
        using var reader = new StreamReader(caller.GetStream(), Encoding.Latin1, false);
        while (await Message.ReadRequest(reader, end) is { } request)
        {
            var exchange = new Exchange(this, request, caller, end);
            await _traffic.Handle(exchange);
            if (!exchange.KeepsConnection)
                return;
        }
    }
}
