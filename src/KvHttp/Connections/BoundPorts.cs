using System.Net.Sockets;

namespace KvHttp.Connections;

/// <summary>A listener's sockets, one for each address and port.</summary>
/// <param name="Https">Empty unless the listener is secured.</param>
internal sealed record BoundPorts(IReadOnlyList<Socket> Plain, IReadOnlyList<Socket> Https) : IDisposable
{
    public IEnumerable<Socket> All => Https.Concat(Plain);

    /// <exception cref="IOException">A port cannot be bound; the message names it.</exception>
    public static BoundPorts Bind(HttpSettings settings, ILogger log)
    {
        // Linux lets two sockets bind one port, as long as neither listens yet.
        if (settings.Port != 0 && settings.Port == settings.Secure?.HttpsPort)
            throw new IOException($"HTTP and HTTPS cannot share port {settings.Port}: change kv.http.https-port");
        var plain = Bind("HTTP", settings.Host, settings.Port, log);
        try
        {
            return new(plain, settings.Secure is { } secure ? Bind("HTTPS", settings.Host, secure.HttpsPort, log) : []);
        }
        catch
        {
            plain.ForEach(socket => socket.Dispose());
            throw;
        }
    }

    public string UrlOf(Socket socket) => $"{(Https.Contains(socket) ? "https" : "http")}://{socket.LocalEndPoint}";

    public void Dispose()
    {
        foreach (var socket in All)
            socket.Dispose();
    }

    private static List<Socket> Bind(string protocol, string host, int port, ILogger log)
    {
        try
        {
            return ListenSockets.Bind(host, port, log);
        }
        catch (SocketException error)
        {
            throw new IOException($"cannot listen for {protocol} on {host}:{port}: {error.Message}", error);
        }
    }
}
