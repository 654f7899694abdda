using CliWrap;
using CliWrap.Buffered;

namespace KvBench.Rings;

/// <summary>A cluster of etcd with its default timers. It is named with its version, as in "etcd 3.5.16".</summary>
internal sealed class EtcdRing(int size) : Ring($"etcd {InstalledVersion()}", size)
{
    private readonly TestFolder _folder = new();
    private readonly string[] _clients = FreeUrls(size);
    private readonly string[] _peers = FreeUrls(size);
    private readonly Dictionary<int, ChildProcess> _members = [];

    public static bool IsInstalled => (Environment.GetEnvironmentVariable("PATH") ?? "").Split(Path.PathSeparator)
        .Any(folder => File.Exists(Path.Combine(folder, "etcd")));

    /// <summary>Asking the leader saves a hop. etcd's own client shares one connection to each endpoint.</summary>
    public override IReadOnlyList<Way> Ways { get; } =
    [
        new("leader"),
        new("leader, multiplexed", IsShared: true),
        new("all nodes, multiplexed", IsSpread: true, IsShared: true),
    ];

    public override ChildProcess ProcessOf(int server) => _members[server];

    public override Task Start()
    {
        for (var member = 0; member < Size; member++)
        {
            if (_members.TryGetValue(member, out var former) && !former.HasExited)
                continue;
            former?.Dispose();
            _members[member] = new ChildProcess(ArgumentsOf(member), program: "etcd");
        }

        return WaitUntilWhole();
    }

    public override IStoreClient Connect(int server) => new EtcdClient(ChannelTo(server));

    public override IStoreClient[] Connect(int callers, Way way)
    {
        if (!way.IsShared)
            return [.. ServersOf(callers, way).Select(server => new EtcdClient(ChannelTo(server, way.Deadline)))];
        var channels = ServersOf(callers, way).Distinct()
            .ToDictionary(server => server, server => ChannelTo(server, way.Deadline));
        return [.. ServersOf(callers, way).Select(server => new EtcdClient(channels[server]))];
    }

    public override IStoreClient[] Connect(Workload load, Way way)
    {
        if (!load.UsesLibrary)
            return Connect(load.Callers, way);
        var shared = new Dictionary<int, EtcdLibraryClient>();
        return [.. ServersOf(load.Callers, way).Select(ClientOf)];

        EtcdLibraryClient ClientOf(int member) => way.IsShared && shared.TryGetValue(member, out var client)
            ? client
            : shared[member] = new(new Uri(_clients[member]));
    }

    /// <summary>Drops the old revisions, which would otherwise slow etcd down and fill its quota.</summary>
    public override async Task Tidy()
    {
        using var client = new EtcdClient(ChannelTo(Leader ?? 0));
        if (((await client.Ask(Probe)).Failure ?? (await client.Compact()).Failure) is { } failure)
            throw new InvalidOperationException($"etcd could not be compacted: {failure}");
    }

    protected override void End()
    {
        foreach (var member in _members.Values)
            member.Dispose();
        _folder.Dispose();
    }

    /// <summary>The crash of a member is no reason to lose the whole comparison.</summary>
    protected override Task Recover(string report)
    {
        Console.WriteLine($"{report}\nrestarting it");
        return Start();
    }

    protected override string FolderOf(int server) => Path.Combine(_folder.Path, $"etcd{server}");

    /// <summary>Also finds the leader, which a pause may have changed.</summary>
    protected override async Task<Answer> Check()
    {
        if (Processes.FirstOrDefault(member => member.HasExited) is { } ended)
            throw new InvalidOperationException($"etcd ended with {ended.ExitCode}:\n{ended.Output}");
        if (await ProbeAll(Connect) is { IsSuccess: false } failed)
            return failed;
        var leads = await Task.WhenAll(_clients.Select(url => Metric(new Uri(url), "etcd_server_is_leader")));
        if (leads.Sum() != 1)
            return new Answer($"{leads.Sum()} members say that they lead");
        Leader = Array.IndexOf(leads, 1.0);
        return Answer.Success;
    }

    /// <summary>The first line is like "etcd Version: 3.5.16".</summary>
    private static string InstalledVersion()
    {
        var said = Task.Run(async () => await Cli.Wrap("etcd").WithArguments("--version").ExecuteBufferedAsync());
        return said.GetAwaiter().GetResult().StandardOutput.Split('\n')[0].Split(' ')[^1].Trim();
    }

    private static string[] FreeUrls(int count) =>
        [.. Enumerable.Range(0, count).Select(_ => $"http://127.0.0.1:{FreePorts.Next()}")];

    private GrpcChannel ChannelTo(int member, TimeSpan? deadline = null) => new(new Uri(_clients[member]), deadline);

    private string[] ArgumentsOf(int member) =>
    [
        "--name", $"etcd{member}", "--data-dir", FolderOf(member), "--logger", "zap", "--log-level", "error",
        "--listen-client-urls", _clients[member], "--advertise-client-urls", _clients[member],
        "--listen-peer-urls", _peers[member], "--initial-advertise-peer-urls", _peers[member],
        "--initial-cluster", string.Join(',', _peers.Select((url, other) => $"etcd{other}={url}")),
        // Large values would fill the default quota of 2 GiB between two compactions. This is 8 GiB.
        "--quota-backend-bytes", "8589934592",
        // Compactions run between the turns, where no request needs their pauses.
        "--experimental-compaction-batch-limit", "100000",
        // They leave many free pages, which the default list of 3.4 is slow to search. 3.5 has a map, and no such flag.
        .. Name.StartsWith("etcd 3.4.", StringComparison.Ordinal)
            ? new[] { "--experimental-backend-bbolt-freelist-type", "map" }
            : [],
    ];
}
