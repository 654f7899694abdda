using System.Diagnostics;
using KvTesting.Platform;

namespace KvBench.Rings;

/// <summary>The ring of <c>akka-kv local</c>, which sets its nodes' variables itself. It runs for one turn.</summary>
/// <param name="build">A <c>KvNode.dll</c>.</param>
internal sealed class LocalRing(string name, RingOptions options, string build) : Ring(name, options.Nodes)
{
    /// <summary>What <c>./build.sh run</c> starts, which is not compiled ahead.</summary>
    public static readonly string OwnBuild = Path.Combine(Repository.OutputOf("src/KvNode"), "KvNode.dll");

    private int _httpPort;
    private TestFolder? _folder;
    private ChildProcess? _launcher;

    public override IReadOnlyList<Way> Ways => NodeRing.AllWays;

    public override TimeSpan Processor => TimeSpan.FromTicks(OfNodes(node => node.TotalProcessorTime.Ticks).Sum());

    public override double Mebibytes => OfNodes(node => node.WorkingSet64).Average() / (1 << 20);

    public override ChildProcess ProcessOf(int server) => _launcher!;

    public override Task Start()
    {
        (_folder, _httpPort) = (new TestFolder(), FreePorts.NextTen());
        _launcher = new ChildProcess(
            [
                build, "local", "--nodes", $"{Size}", "--data", _folder.Path, "--http-port", $"{_httpPort}",
                "--remote-port", $"{FreePorts.NextTen()}", "--pbm-port", $"{FreePorts.NextTen()}",
                .. options.Settings.SelectMany(setting => new[] { "--set", setting }),
            ],
            isShortLived: false);
        return Eventually.Holds(
            () => Task.FromResult(_launcher.Output), said => said.Contains("Ctrl+C", StringComparison.Ordinal),
            $"the welcome of {Name}", Eventually.Patience, everyMs: 20);
    }

    public override Task StartAnew() => Start();

    /// <summary>Its next turn needs new processes anyway.</summary>
    public override void Pause() => End();

    public override IStoreClient Connect(int server) =>
        new NodeClient(new Uri($"http://127.0.0.1:{_httpPort + server}"), secure: null);

    protected override void End()
    {
        _launcher?.Dispose();
        _folder?.Dispose();
        (_launcher, _folder) = (null, null);
    }

    protected override string FolderOf(int server) => Path.Combine(_folder!.Path, $"node{server + 1}");

    protected override Task<Answer> Check() => ProbeAll(Connect);

    private IEnumerable<long> OfNodes(Func<Process, long> figure)
    {
        foreach (var id in Enumerable.Range(0, Size).SelectMany(server => LinuxProcess.WithArgument(FolderOf(server))))
        {
            using var node = Process.GetProcessById(id);
            yield return figure(node);
        }
    }
}
