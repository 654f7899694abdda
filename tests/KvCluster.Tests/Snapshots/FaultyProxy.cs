using System.Net;
using System.Net.Sockets;
using System.Text;
using System.Text.RegularExpressions;

namespace KvCluster.Tests.Snapshots;

/// <summary>Relays HTTP to an S3 server, a request a connection, and spoils every ETag of its answers.</summary>
internal sealed class FaultyProxy : IAsyncDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly CancellationTokenSource _stop = new();
    private readonly Task _serving;

    public FaultyProxy(int serverPort)
    {
        _listener.Start();
        _serving = Serve(serverPort);
    }

    public string Options => $"--s3-endpoint http://{_listener.LocalEndpoint}";

    /// <summary>Gets a request's first line and the server's answer, and returns what the client gets.</summary>
    public Func<string, string, string> Tamper { get; set; } = (_, answer) => answer;

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => _serving);
        _listener.Dispose();
    }

    private static async Task<string> ReadRequest(NetworkStream client)
    {
        var (reader, head) = (new StreamReader(client, Encoding.Latin1), "");
        var body = Array.Empty<char>();
        while (await reader.ReadLineAsync() is { Length: > 0 } line)
        {
            if (line.StartsWith("Content-Length:"))
                body = new char[int.Parse(line.Split(':')[1])];
            if (line.StartsWith("Expect:"))
                await client.WriteAsync("HTTP/1.1 100 Continue\r\n\r\n"u8.ToArray());
            else
                head += $"{line}\r\n";
        }

        if (body.Length > 0)
            await reader.ReadBlockAsync(body);
        return $"{head}Connection: close\r\n\r\n{new string(body)}";
    }

    private async Task Serve(int serverPort)
    {
        while (true)
        {
            using var client = await _listener.AcceptTcpClientAsync(_stop.Token);
            var request = await ReadRequest(client.GetStream());
            using var server = new TcpClient();
            await server.ConnectAsync(IPAddress.Loopback, serverPort, _stop.Token);
            await server.GetStream().WriteAsync(Encoding.Latin1.GetBytes(request), _stop.Token);
            var answer = await new StreamReader(server.GetStream(), Encoding.Latin1).ReadToEndAsync(_stop.Token);
            answer = Regex.Replace(answer, "(?i)\r\nETag: [^\r]*", "\r\nETag: \"no MD5\"");
            await client.GetStream().WriteAsync(
                Encoding.Latin1.GetBytes(Tamper(request.Split('\r')[0], answer)), _stop.Token);
        }
    }
}
