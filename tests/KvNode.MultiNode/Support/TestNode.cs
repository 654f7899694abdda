using Microsoft.Extensions.Logging;

namespace KvNode.MultiNode.Support;

/// <summary>A node in this process: its name in the ring and its folder stay, while it stops and starts.</summary>
internal sealed class TestNode(string dataFolder, TimeSpan clockOffset, Relay? relay) : IAsyncDisposable
{
    private readonly int _listenPort = relay?.Target ?? FreePorts.Next();
    private NodeHost? _host;
    private RawClient? _client;

    /// <summary>Its name in the ring.</summary>
    public string Address => $"127.0.0.1:{relay?.Port ?? _listenPort}";

    public int ListenPort => _listenPort;

    public string DataFolder => dataFolder;

    /// <summary>How wrong its wall clock is from the next start on.</summary>
    public TimeSpan ClockOffset { get; set; } = clockOffset;

    /// <summary>From the next start on. Another one must also tell <see cref="NodeErrors"/>.</summary>
    public ILoggerFactory Loggers { get; set; } = NodeErrors.Loggers;

    public NodeHost Host => _host ?? throw new InvalidOperationException($"{Address} does not run");

    public Uri Url => new($"http://127.0.0.1:{Host.HttpPort}");

    public RawClient Client => _client ?? throw new InvalidOperationException($"{Address} does not run");

    /// <param name="ring">Empty for a ring of this node alone, under any address.</param>
    /// <param name="more">Further settings, as on the command line.</param>
    public async Task Start(IEnumerable<string> ring, params string[] more)
    {
        string[] assignments =
        [
            "kv.node.host=127.0.0.1",
            $"kv.node.remote-port={relay?.Port ?? _listenPort}",
            $"kv.node.bind-port={_listenPort}",
            $"kv.node.data={dataFolder}",
            $"kv.ring.nodes={ConfigLayers.Quote(string.Join(',', ring))}",
            "kv.http.host=127.0.0.1",
            "kv.http.port=0",
            "kv.pbm.enabled=off",
            "kv.storage.durability=async",
            "kv.log.level=error",
            // Every stop would wait for the test's own idle connections.
            "kv.shutdown.idle-timeout=10ms",
            // It would form five seconds after the start, and so only in slow runs. Specs of it turn it on.
            "kv.cluster.enabled=off",
            // The specs see what reads repair: hints would be there before them.
            "kv.hints.enabled=off",
            // A node that gives up on its peers' first answers refuses the first requests.
            "kv.peers.hello-timeout=5s",
            .. BusyMachine.Settings,
            .. more,
        ];
        var settings = NodeSettings.Read(ConfigLayers.Load([], assignments));
        _host = await NodeHost.StartAsync(settings, Loggers, new ShiftedTime(ClockOffset));
        _client = new RawClient(Url);
    }

    public async Task Stop()
    {
        await Host.StopAsync();
        Client.Dispose();
        _host = null;
        _client = null;
    }

    public async ValueTask DisposeAsync()
    {
        _client?.Dispose();
        if (_host is not null)
            await Stop();
    }
}
