using System.Globalization;

namespace KvBench;

/// <summary>Runs our nodes, or etcd, as processes with their data in a temporary folder.</summary>
internal sealed class Cluster : IDisposable
{
    private readonly string _root;
    private readonly TestFolder _folder = new();
    private readonly List<Server> _nodes = [];
    private readonly List<Server> _others = [];
    private readonly List<int> _httpsPorts = [];

    /// <param name="root">The repository.</param>
    public Cluster(string root) => _root = root;

    public IReadOnlyList<Server> Nodes => _nodes;

    /// <summary>The <c>KvNode.dll</c> of another build; null = this repository's.</summary>
    public string? Build { get; init; }

    /// <summary>The nodes take these in turn.</summary>
    public IReadOnlyList<string> Zones { get; init; } = [];

    /// <summary>Null unless the ring is secured.</summary>
    public Credentials? Credentials { get; private set; }

    /// <summary>Where the first node serves clients.</summary>
    public Uri Url => Credentials is null ? _nodes[0].Url : new Uri($"https://127.0.0.1:{_httpsPorts[0]}");

    /// <summary>Makes the nodes start with <c>--secure</c>.</summary>
    public async Task Secure() =>
        Credentials = await Credentials.Create(Build ?? OwnBuild(_root), TemporaryFile("secure"));

    /// <summary>Starts the nodes; when it is done, all are ready.</summary>
    /// <param name="environment">Extra environment variables for each node.</param>
    public async Task StartNodes(int count, params (string Name, string Value)[] environment)
    {
        var remotePorts = Enumerable.Range(0, count).Select(_ => FreePorts.Next()).ToArray();
        for (var i = 0; i < count; i++)
        {
            var http = FreePorts.Next();
            var arguments = NodeArguments(_root, http, remotePorts, i, Path.Combine(_folder.Path, $"node{i + 1}"));
            arguments[0] = Build ?? arguments[0];
            if (Zones.Count > 0)
                arguments = [.. arguments, "--zone", Zones[i % Zones.Count]];
            if (Credentials is not null)
            {
                _httpsPorts.Add(FreePorts.Next());
                arguments = [.. arguments, "--secure", Credentials.Folder, "--https-port", Text(_httpsPorts[i])];
            }

            _nodes.Add(new Server("dotnet", $"node {i + 1}", http, arguments, environment));
        }

        foreach (var node in _nodes)
            await node.WaitUntilAnswering("/health/ready");
    }

    /// <summary>Starts a cluster of etcd; when it is done, all members are healthy.</summary>
    public async Task<IReadOnlyList<Server>> StartEtcd(int count)
    {
        var ring = new EtcdRing(count);
        var names = Enumerable.Range(0, count).Select(EtcdRing.NameOf);
        var servers = names.Select((name, member) => new Server(
            "etcd", name, ring.PortOf(member), ring.ArgumentsOf(member, TemporaryFile(name)))).ToList();
        _others.AddRange(servers);
        foreach (var server in servers)
            await server.WaitUntilAnswering("/health");
        return servers;
    }

    /// <summary>What <c>dotnet</c> is to run for a member of a ring on this machine.</summary>
    /// <param name="root">The repository.</param>
    /// <param name="http">Its port.</param>
    /// <param name="remotePorts">The remoting ports of all members.</param>
    /// <param name="index">This member's index among them.</param>
    /// <param name="data">Its folder.</param>
    public static string[] NodeArguments(
        string root, int http, IReadOnlyList<int> remotePorts, int index, string data) =>
    [
        OwnBuild(root), "run",
        "--http-port", Text(http), "--remote-port", Text(remotePorts[index]), "--data", data,
        // Also known to nodes that take no commands yet.
        "--set", "petabridge.cmd.port=0",
        "--set", "kv.replication.default-from=3",
        "--set", $"kv.ring.nodes=\"{string.Join(',', remotePorts.Select(port => $"127.0.0.1:{port}"))}\"",
    ];

    /// <summary>A file that is deleted with the cluster.</summary>
    public string TemporaryFile(string name) => Path.Combine(_folder.Path, name);

    public void Dispose()
    {
        foreach (var server in _nodes.Concat(_others))
            server.Dispose();
        _folder.Dispose();
    }

    private static string OwnBuild(string root) => Path.Combine(root, "artifacts", "KvNode", "KvNode.dll");

    private static string Text(int number) => number.ToString(CultureInfo.InvariantCulture);
}
