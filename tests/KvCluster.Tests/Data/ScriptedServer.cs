using System.Net;
using System.Net.Sockets;

namespace KvCluster.Tests.Data;

/// <summary>Gives the answers that a healthy node does not: one a connection, which it then closes.</summary>
internal sealed class ScriptedServer : IAsyncDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly CancellationTokenSource _stop = new();
    private readonly Task _serving;

    /// <param name="answers">For the requests to the store, in turn. The last one repeats.</param>
    public ScriptedServer(params string[] answers)
    {
        _listener.Start();
        _serving = Serve(answers);
    }

    public Uri Url => new($"http://{_listener.LocalEndpoint}");

    public static string Answer(int status, string type, string body) =>
        $"HTTP/1.1 {status} X\r\nContent-Type: {type}\r\nConnection: close\r\n\r\n{body}";

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => _serving);
        _listener.Dispose();
        _stop.Dispose();
    }

    private async Task Serve(string[] answers)
    {
        for (var next = 0; ;)
        {
            using var connection = await _listener.AcceptTcpClientAsync(_stop.Token);
            using var reader = new StreamReader(connection.GetStream());
            var head = new List<string>();
            while (await reader.ReadLineAsync(_stop.Token) is { Length: > 0 } line)
                head.Add(line);
            if (head.Count == 0)
                continue;
            var answer = head[0].Contains("/health/", StringComparison.Ordinal)
                ? Answer(200, "text/plain", "ready")
                : answers[Math.Min(next++, answers.Length - 1)];
            await connection.GetStream().WriteAsync(Encoding.UTF8.GetBytes(answer), _stop.Token);
        }
    }
}
