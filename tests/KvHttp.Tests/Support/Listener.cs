using System.Diagnostics.Metrics;
using System.Net;
using KvHttp.Tests.Access;
using KvHttp.Traffic;
using KvPlatform.Loops;
using KvTesting.Telemetry;
using Microsoft.Extensions.Logging;

namespace KvHttp.Tests.Support;

/// <summary>A real Kestrel on a free port in front of a scripted actor.</summary>
internal sealed class Listener : IAsyncDisposable
{
    /// <summary>One for all listeners, since creating it takes longer than most of their tests.</summary>
    private static readonly ActorSystem Actors = ActorSystem.Create("http");

    /// <summary>Likewise.</summary>
    private static readonly Loop Sockets =
        new("sockets", readsSockets: Environment.GetEnvironmentVariable("KV_LOOPS") != "off");

    private readonly IActorRef[] _scripted;

    private Listener(
        IActorRef[] scripted, KvHttpServer server, ScriptedFront front, ScriptedReporter reporter, FakeHealth health,
        RecordingLog log)
    {
        _scripted = scripted;
        Server = server;
        Front = front;
        Reporter = reporter;
        Health = health;
        Log = log;
    }

    public KvHttpServer Server { get; }

    public ScriptedFront Front { get; }

    public ScriptedReporter Reporter { get; }

    public FakeHealth Health { get; }

    public RecordingLog Log { get; }

    public required NodeParts Node { get; init; }

    public int Port => Server.Port;

    public static HttpSettings Settings => Usual.Settings;

    public static async Task<Listener> StartAsync(
        HttpSettings? settings = null, Func<NodeParts, NodeParts>? adapt = null, LogLevel level = LogLevel.Warning,
        Action<Routes>? mapMore = null, LiveRing? ring = null)
    {
        var front = new ScriptedFront();
        var reporter = new ScriptedReporter();
        var health = new FakeHealth();
        var log = new RecordingLog(level);
        settings ??= Settings;
        var node = new NodeParts
        {
            Front = Actors.ActorOf(front.Props),
            Reporter = Actors.ActorOf(reporter.Props),
            Health = health,
            Ring = ring ?? Usual.Ring,
            Traffic = new TrafficRecorder(settings.TimeProvider),
            Meter = new Meter("node"),
            Memory = new MemoryBudget(long.MaxValue),
            OnRefused = (_, _) => { },
            Share = () => new(Zone: null, []),
            NextLoop = Sockets.Poller is null ? null : () => Sockets,
        };
        IActorRef[] scripted = [node.Front, node.Reporter];
        node = adapt?.Invoke(node) ?? node;
        var server = await KvHttpServer.StartAsync(settings, node, log, mapMore);
        return new Listener(scripted, server, front, reporter, health, log) { Node = node };
    }

    /// <summary>With TLS, if the listener is secured.</summary>
    public async Task<RawClient> ConnectAsync(IPAddress? address = null)
    {
        if (Server.HttpsPort == 0)
            return await RawClient.ConnectAsync(Port, address);
        var client = await RawClient.ConnectAsync(Server.HttpsPort, address);
        await client.StartTlsAsync(FakeAccess.ClientOptions());
        return client;
    }

    public async Task<RawResponse> SendPlainAsync(string method, string target, params string[] headers)
    {
        using var client = await RawClient.ConnectAsync(Port);
        await client.SendAsync(Request(method, target, null, headers));
        return await client.ReadAsync();
    }

    /// <summary>One request on a connection of its own.</summary>
    /// <param name="headers">Header lines, without line endings.</param>
    public async Task<RawResponse> SendAsync(string method, string target, string? body = null, params string[] headers)
    {
        using var client = await ConnectAsync();
        await client.SendAsync(Request(method, target, body, headers));
        return await client.ReadAsync(toHead: method == "HEAD");
    }

    public static string Request(string method, string target, string? body = null, params string[] headers)
    {
        var length = body is null ? "" : $"Content-Length: {body.Length}\r\n";
        var lines = string.Concat(headers.Select(header => header + "\r\n"));
        return $"{method} {target} HTTP/1.1\r\nHost: kv\r\n{length}{lines}\r\n{body}";
    }

    public Task WaitingAsync(int count) => Eventually.Holds(
        async () => ExposedMetrics.Parse((await SendAsync("GET", "/metrics")).Text).Samples["kv_requests_waiting"],
        waiting => waiting == count, $"{count} requests wait for admission", Eventually.Patience);

    /// <summary>Asserts that the front received exactly one request, and returns it.</summary>
    public T OnlyRequest<T>()
        where T : ClientRequest => Assert.IsType<T>(Assert.Single(Front.Requests));

    public async ValueTask DisposeAsync()
    {
        await Server.DisposeAsync();
        Array.ForEach(_scripted, Actors.Stop);
        Node.Meter.Dispose();
    }
}
