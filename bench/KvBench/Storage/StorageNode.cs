using System.Diagnostics;

namespace KvBench.Storage;

/// <summary>A node process that can be ended and started again on its data.</summary>
internal sealed class StorageNode : IDisposable
{
    private readonly string _name;
    private readonly string[] _arguments;
    private readonly int _port;
    private Server? _server;

    /// <param name="root">The repository.</param>
    /// <param name="folder">For its data.</param>
    /// <param name="number">In its ring, from 1.</param>
    /// <param name="remotePorts">The remoting ports of all members.</param>
    /// <param name="settings">Each as <c>key=value</c>.</param>
    public StorageNode(
        string root, string folder, int number, IReadOnlyList<int> remotePorts, IReadOnlyList<string> settings)
    {
        _name = $"node {number}";
        _port = FreePorts.Next();
        Data = Path.Combine(folder, $"node{number}");
        _arguments =
        [
            .. Cluster.NodeArguments(root, _port, remotePorts, number - 1, Data),
            .. settings.SelectMany(setting => new[] { "--set", setting }),
        ];
    }

    public string Data { get; }

    public Server Server => _server ?? throw new InvalidOperationException($"{_name} is not running");

    public long DiskBytes =>
        new DirectoryInfo(Data).EnumerateFiles("*", SearchOption.AllDirectories).Sum(file => file.Length);

    public void Start() => _server = new Server("dotnet", _name, _port, _arguments);

    /// <summary>Starts it.</summary>
    /// <returns>The time until it said that it was ready.</returns>
    public async Task<TimeSpan> StartAndWait()
    {
        var clock = Stopwatch.StartNew();
        Start();
        await Server.WaitUntilAnswering("/health/ready");
        return clock.Elapsed;
    }

    public async Task End(int signal)
    {
        await Server.End(signal);
        Server.Dispose();
        _server = null;
    }

    public void Dispose() => _server?.Dispose();
}
