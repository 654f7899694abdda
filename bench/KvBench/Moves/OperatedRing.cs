using CliWrap;
using CliWrap.Buffered;
using KvBench.Storage;

namespace KvBench.Moves;

/// <summary>Nodes that take commands of <c>pbm</c>, in a temporary folder.</summary>
/// <param name="root">The repository.</param>
/// <param name="settings">Each as <c>key=value</c>.</param>
internal sealed class OperatedRing(string root, params string[] settings) : IDisposable
{
    private readonly TestFolder _folder = new();
    private readonly int _pbmPort = FreePorts.Next();
    private readonly List<int> _ports = [];

    public List<StorageNode> Nodes { get; } = [];

    public Uri Url => Nodes[0].Server.Url;

    public string AddressOf(int node) => $"127.0.0.1:{_ports[node]}";

    /// <summary>Starts the first members, and writes every key once.</summary>
    public async Task Start(int nodes, DataSet data)
    {
        _ports.AddRange(Enumerable.Range(0, nodes).Select(_ => FreePorts.Next()));
        await Task.WhenAll(
            Enumerable.Range(0, nodes).Select(node => Launch($"petabridge.cmd.port={(node == 0 ? _pbmPort : 0)}")));
        var result = await Wrk.With(root, 128, data.Environment).Single().Run("fill", Url, TimeSpan.FromHours(2));
        if (result.StatusErrors + result.SocketErrors > 0)
            throw new InvalidOperationException($"the keys could not all be written: {result}");
    }

    /// <summary>Starts a node alone.</summary>
    public Task AddSpare()
    {
        _ports.Add(FreePorts.Next());
        return Launch("kv.ring.nodes=[]");
    }

    /// <summary>Runs <c>pbm kv</c> at the first node, and returns what it says.</summary>
    public async Task<string> Command(params string[] words)
    {
        var pbm = Path.Combine(root, "src", "Pbm", "bin", "Release", "net10.0", "Pbm.dll");
        string[] arguments = ["-n", "19", "dotnet", pbm, $"127.0.0.1:{_pbmPort}", "kv", .. words];
        return (await Cli.Wrap("nice").WithArguments(arguments).ExecuteBufferedAsync()).StandardOutput.Trim();
    }

    public void Dispose()
    {
        Nodes.ForEach(node => node.Dispose());
        _folder.Dispose();
    }

    private Task<TimeSpan> Launch(string own)
    {
        Nodes.Add(new StorageNode(root, _folder.Path, Nodes.Count + 1, _ports, [.. settings, own]));
        return Nodes[^1].StartAndWait();
    }
}
