using System.Text.Json.Nodes;
using KvTesting.Disks;
using KvTesting.Network;
using KvTesting.Secure;

namespace KvTesting.Processes;

/// <summary>A ring of nodes as processes on this machine, with their data in a folder of their own.</summary>
public sealed class Cluster : IDisposable
{
    private readonly TestFolder _folder = new();
    private readonly RingOptions _options;
    private readonly Dictionary<Node, (int BindPort, TcpProxy Proxy, Link Link)>? _proxies;
    private readonly SlowSyncs? _syncs;
    private long _linkDelayTicks;

    /// <summary>No node runs yet.</summary>
    public Cluster(RingOptions options)
    {
        _options = options;
        _syncs = options.CanSlowDisks ? new SlowSyncs(_folder.Path) : null;
        Secure = options.IsSecure ? new TestSecureFolder() : null;
        Nodes = [.. Enumerable.Range(1, options.Nodes).Select(NewNode)];
        if (options.CanSlowLinks)
            _proxies = Nodes.ToDictionary(node => node, NewProxy);
    }

    public IReadOnlyList<Node> Nodes { get; }

    /// <summary>Null unless <see cref="RingOptions.IsSecure"/>.</summary>
    public TestSecureFolder? Secure { get; }

    public IEnumerable<Node> Founders => Nodes.SkipLast(_options.Joiners);

    public string Peers => string.Join(',', Founders.Select(node => node.Address));

    /// <summary>What all the nodes said, for the message of a failing test.</summary>
    public string Output => string.Join('\n', Nodes.Select(node => $"--- {node.Name}\n{node.Process.Output}"));

    public Node this[int index] => Nodes[index];

    /// <summary>A ring with a copy on every node, whose nodes form no Akka.Cluster. None runs yet.</summary>
    public static Cluster Of(int size) => new(new RingOptions { Nodes = size, Copies = null, JoinsCluster = false });

    /// <param name="more">Arguments for this launch only.</param>
    public static Task<Cluster> Start(int size, params string[] more) => Start(Of(size), more);

    public static Task<Cluster> Start(RingOptions options) => Start(new Cluster(options), []);

    /// <summary>Launches the nodes that do not run, and waits until all are ready.</summary>
    public Task StartStopped(params string[] more)
    {
        foreach (var node in Nodes.Where(node => !node.IsRunning))
            Launch(node, more);
        return Task.WhenAll(Nodes.Select(node => node.WaitUntilReady()));
    }

    public void Launch(Node node, params string[] more)
    {
        if (Nodes.TakeLast(_options.Joiners).Contains(node))
            node.Launch("", [.. ArgumentsOf(node), "--join", Peers, .. more]);
        else
            node.Launch(Peers, [.. ArgumentsOf(node), .. more]);
    }

    public async Task<TimeSpan> Restart(Node node)
    {
        Launch(node);
        return await node.WaitUntilReady();
    }

    /// <summary>From now on, a round trip between any two nodes takes this much longer. Zero ends that.</summary>
    public void SlowLinks(TimeSpan roundTrip)
    {
        if (_proxies is null)
            throw Lacks(nameof(RingOptions.CanSlowLinks));
        Volatile.Write(ref _linkDelayTicks, roundTrip.Ticks / 2);
    }

    /// <summary>What the other nodes send to this one, on the connections that they have opened.</summary>
    public Link LinkTo(Node node) => (_proxies ?? throw Lacks(nameof(RingOptions.CanSlowLinks)))[node].Link;

    /// <summary>From now on, every fsync of every node takes this much longer. Zero ends that.</summary>
    public void SlowDisks(TimeSpan sync) => (_syncs ?? throw Lacks(nameof(RingOptions.CanSlowDisks))).Delay(sync);

    /// <summary>Where a node serves data.</summary>
    public Uri UrlOf(Node node) => Secure is null ? node.Url : new($"https://127.0.0.1:{node.HttpsPort}");

    /// <summary>A client with every permission.</summary>
    public HttpClient NewHttpClient() => Secure?.Client(Secure.AdminKey) ?? new HttpClient();

    /// <summary>The nodes that a key belongs on. A fault of any other node leaves its quorum alone.</summary>
    public async Task<IReadOnlyList<Node>> ReplicasOf(string key)
    {
        using var http = NewHttpClient();
        var url = new Uri(UrlOf(Nodes.First(node => node.IsRunning)), $"/v0/replicas?id={Uri.EscapeDataString(key)}");
        var replicas = JsonNode.Parse(await http.GetStringAsync(url))!["replicas"]!.AsArray();
        return [.. replicas.Select(replica => Nodes.Single(node => node.Address == (string?)replica!["node"]))];
    }

    public void Dispose()
    {
        foreach (var node in Nodes)
        {
            node.Dispose();
            _proxies?[node].Proxy.Dispose();
        }

        Secure?.Dispose();
        _folder.Dispose();
    }

    private static async Task<Cluster> Start(Cluster cluster, string[] more)
    {
        try
        {
            await cluster.StartStopped(more);
            return cluster;
        }
        catch
        {
            cluster.Dispose();
            throw;
        }
    }

    private static InvalidOperationException Lacks(string option) => new($"the ring was made without {option}");

    private (int BindPort, TcpProxy Proxy, Link Link) NewProxy(Node node)
    {
        var link = new Link();
        var route = new Route(FreePorts.Next())
        {
            ToServer = link.Pass,
            Delay = () => new(Volatile.Read(ref _linkDelayTicks)),
        };
        return (route.Port, new TcpProxy(() => route, node.RemotePort), link);
    }

    private Node NewNode(int number)
    {
        var node = new Node($"node{number}", Path.Combine(_folder.Path, $"node{number}"))
        {
            UsesDefaults = _options.UsesDefaults,
        };
        if (_options.Zones is { Count: > 0 } zones)
            node.Zone = zones[(number - 1) % zones.Count];
        _syncs?.AddTo(node.Variables);
        return node;
    }

    private List<string> ArgumentsOf(Node node)
    {
        var arguments = new List<string>();
        if (_options.Copies is { } copies)
            arguments.AddRange("--set", $"kv.replication.default-from={copies}");
        if (!_options.JoinsCluster)
            arguments.AddRange("--set", "kv.cluster.enabled=off");
        foreach (var setting in _options.Settings)
            arguments.AddRange("--set", setting);
        if (Secure is not null)
            arguments.AddRange("--secure", Secure.Path, "--https-port", $"{node.HttpsPort}");
        if (_proxies is not null)
            arguments.AddRange("--bind-port", $"{_proxies[node].BindPort}");
        return arguments;
    }
}
