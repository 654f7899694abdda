using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using System.Text;

namespace Akka.Kv.Client.Tests.Support;

/// <summary>A server on a real socket that answers as a test says, so that .NET's own handler is tested too.</summary>
internal sealed class ScriptedNode : IDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly CancellationTokenSource _stopped = new();
    private readonly ConcurrentQueue<Received> _received = new();
    private readonly Func<Received, Reply> _script;
    private int _connections;

    public ScriptedNode(Func<Received, Reply> script)
    {
        _script = script;
        _listener.Start();
        _ = Task.Run(Accept);
    }

    /// <summary>Gives these replies in turn, and the last one for ever.</summary>
    public ScriptedNode(params Reply[] replies) : this(request => replies[Math.Min(request.Index, replies.Length - 1)])
    {
    }

    public string Url => $"http://{_listener.LocalEndpoint}";

    /// <summary>The answer to probes, which are not among the <see cref="Requests"/>.</summary>
    public Reply Readiness { get; set; } = Reply.Problem(503, "not-ready");

    /// <summary>The ring that it names. Requests for another are refused, and not recorded.</summary>
    public string? Ring { get; set; }

    public int Connections => Volatile.Read(ref _connections);

    public IReadOnlyList<Received> Requests => [.. _received];

    public void Dispose()
    {
        _stopped.Cancel();
        _listener.Dispose();
    }

    private async Task Accept()
    {
        while (true)
            _ = Serve(await _listener.AcceptTcpClientAsync(_stopped.Token));
    }

    private async Task Serve(TcpClient connection)
    {
        using var closing = connection;
        var number = Interlocked.Increment(ref _connections);
        // A request that has arrived whole would be served on the accepting thread, which its script may block.
        await Task.CompletedTask.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
        var stream = connection.GetStream();
        using var reader = new StreamReader(stream, Encoding.Latin1);
        while (await reader.ReadLineAsync(_stopped.Token) is { } line)
        {
            var headers = new Dictionary<string, string>(StringComparer.OrdinalIgnoreCase);
            while ((await reader.ReadLineAsync(_stopped.Token))?.Split(": ", 2) is [var name, var value])
                headers[name] = value;
            var body = new char[int.Parse(headers.GetValueOrDefault("Content-Length", "0"))];
            if (body.Length > 0)
                await reader.ReadBlockAsync(body, _stopped.Token);
            var ring = Ring;
            var reply = line.Contains("/health/ready") ? Readiness
                : headers.TryGetValue("Kv-Ring", out var wanted) && wanted != ring ? Reply.Problem(421, "other-ring")
                : _script(Record(line, headers, new(body), number));
            var text = ring is null ? reply.Text : reply.Text.Insert(reply.Text.IndexOf('\r'), $"\r\nKv-Ring: {ring}");
            await stream.WriteAsync(Encoding.UTF8.GetBytes(text), _stopped.Token);
            if (reply.Closes)
                return;
        }
    }

    private Received Record(string line, Dictionary<string, string> headers, string body, int connection)
    {
        lock (_received)
        {
            var request = new Received(_received.Count, line, headers, body, Stopwatch.GetTimestamp(), connection);
            _received.Enqueue(request);
            return request;
        }
    }
}

internal sealed record Received(
    int Index, string Line, Dictionary<string, string> Headers, string Body, long At, int Connection);
