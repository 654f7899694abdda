using System.Net;
using Akka.Kv.Client;
using CliWrap;
using CliWrap.Buffered;

namespace KvBench.Rings;

/// <summary>A ring of our nodes, with three copies of each key and the default quorum.</summary>
internal sealed class NodeRing : Ring
{
    public const string Product = "Akka.Kv";

    /// <summary>The name of a second ring like the first.</summary>
    public const string Control = "control";

    public static readonly string OwnBuild = Repository.PathOf("artifacts/KvNode/KvNode.dll");

    public static readonly IReadOnlyList<Way> AllWays = [new("one node"), new("all nodes", IsSpread: true)];

    private static readonly IPAddress NeighbourAddress = IPAddress.Parse("127.0.0.2");

    private readonly string? _neighbourKey;

    public NodeRing(int nodes = 3, params string[] settings)
        : this(Product, new RingOptions { Nodes = nodes, Settings = settings }, OwnBuild)
    {
    }

    /// <param name="build">A published <c>KvNode.dll</c>.</param>
    public NodeRing(string name, RingOptions options, string build)
        : base(name, options.Nodes)
    {
        Cluster = new Cluster(options);
        if (options is { IsSecure: false, Nodes: < 10 })
            Local = new LocalRing(name, options, build == OwnBuild ? LocalRing.OwnBuild : build);
        _neighbourKey = Cluster.Secure?.AddKey("neighbour", "admin = true");
        foreach (var node in Nodes)
        {
            node.Binary = build;
            RunAsDeployed(node);
        }
    }

    public Cluster Cluster { get; }

    public IReadOnlyList<Node> Nodes => Cluster.Nodes;

    /// <summary>The same ring as <c>akka-kv local</c> runs it; null for a secured or a large one.</summary>
    public LocalRing? Local { get; }

    public override IReadOnlyList<Way> Ways => AllWays;

    /// <summary>Gives the node the default settings, and the warm-up and the nursery that the chart gives it.</summary>
    public static Node RunAsDeployed(Node node)
    {
        node.UsesDefaults = true;
        node.Variables["DOTNET_TC_CallCountingDelayMs"] = "0";
        node.Variables["DOTNET_GCGen0MaxBudget"] = "0x3000000";
        return node;
    }

    public void SetVariable(string name, string value)
    {
        foreach (var node in Nodes)
            node.Variables[name] = value;
    }

    /// <summary>Runs <c>pbm kv</c> at the first node, and returns what it says.</summary>
    public async Task<string> Command(params string[] words)
    {
        string[] arguments = ["-n", "19", "dotnet", KvNodeBinary.Pbm, $"127.0.0.1:{Nodes[0].PbmPort}", "kv", .. words];
        return (await Cli.Wrap("nice").WithArguments(arguments).ExecuteBufferedAsync()).StandardOutput.Trim();
    }

    public override ChildProcess ProcessOf(int server) => Nodes[server].Process;

    public override Task Start() => Cluster.StartStopped();

    public override IStoreClient Connect(int server) => ClientOf(server, "");

    public override IStoreClient[] Connect(int callers, Way way)
    {
        var query = way.Deadline is { } deadline ? $"&timeout={deadline.TotalMilliseconds:F0}" : "";
        return [.. ServersOf(callers, way).Select(at => way.IsNeighbour ? NeighbourOf(at) : ClientOf(at, query))];

        NodeClient NeighbourOf(int server) =>
            new(Cluster.UrlOf(Nodes[server]), Cluster.Secure, query, _neighbourKey) { Source = NeighbourAddress };
    }

    public override IStoreClient[] Connect(Workload load, Way way)
    {
        if (load is { UsesLibrary: false, SharesRequests: false })
            return Connect(load.Callers, way);
        var servers = ServersOf(Size, way).Distinct().ToList();
        IStoreClient client = load.UsesLibrary
            ? new NodeLibraryClient(OptionsFor(servers, load.SharesRequests))
            : new SharingClient(servers.ConvertAll<Func<IStoreClient>>(server => () => Connect(server)));
        return [.. Enumerable.Repeat(client, load.Callers)];
    }

    protected override void End()
    {
        Local?.Pause();
        Cluster.Dispose();
    }

    protected override string FolderOf(int server) => Nodes[server].DataFolder;

    /// <summary>A write that needs every replica fails while a node counts one of them as down.</summary>
    protected override Task<Answer> Check() => ProbeAll(server => ClientOf(server, $"&ack={Math.Min(Size, 3)}"));

    private KvClientOptions OptionsFor(List<int> servers, bool sharesRequests) => new KvClientOptions
    {
        AutoBatch = sharesRequests,
        ApiKey = Cluster.Secure?.AdminKey,
        CertificateAuthorityFile = Cluster.Secure?.CaFile,
    }.WithNodes(servers.Select(server => Cluster.UrlOf(Nodes[server]).AbsoluteUri));

    private NodeClient ClientOf(int server, string query) => new(Cluster.UrlOf(Nodes[server]), Cluster.Secure, query);
}
