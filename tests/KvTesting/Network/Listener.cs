using System.Net;
using System.Net.Sockets;

namespace KvTesting.Network;

/// <summary>Takes the connections to a port of this machine, until it is disposed.</summary>
public sealed class Listener : IDisposable
{
    private readonly TcpListener _listener;
    private readonly CancellationTokenSource _ended = new();
    private readonly Func<TcpClient, CancellationToken, Task> _meet;

    /// <param name="meet">What to do with a connection, which is closed afterwards, until the test is over.</param>
    /// <param name="port">0 = any free one.</param>
    public Listener(Func<TcpClient, CancellationToken, Task> meet, int port = 0)
    {
        _meet = meet;
        _listener = new(IPAddress.Loopback, port);
        _listener.Start();
        Port = ((IPEndPoint)_listener.LocalEndpoint).Port;
        _ = AcceptAsync();
    }

    public int Port { get; }

    public string Address => $"127.0.0.1:{Port}";

    public void Dispose()
    {
        _ended.Cancel();
        _listener.Dispose();
    }

    private async Task AcceptAsync()
    {
        try
        {
            while (true)
                _ = MeetAsync(await _listener.AcceptTcpClientAsync(_ended.Token));
        }
        catch (Exception error) when (error is OperationCanceledException or SocketException or ObjectDisposedException)
        {
            // The test is over.
        }
    }

    private async Task MeetAsync(TcpClient client)
    {
        using var caller = client;
        try
        {
            await _meet(caller, _ended.Token);
        }
        catch (Exception error) when (error is OperationCanceledException or IOException or SocketException)
        {
            // One side has closed, or the test is over.
        }
    }
}
