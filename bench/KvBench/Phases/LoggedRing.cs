using System.Diagnostics;

namespace KvBench.Phases;

/// <summary>
/// Founders and one spare node, with three copies of each key. Unlike a <see cref="NodeRing"/>, it keeps the nodes'
/// logs, leaves their folders to its owner, and waits as long as a phase allows, at little cost to the nodes.
/// </summary>
/// <param name="nodes">The last one is the spare.</param>
internal sealed class LoggedRing(IReadOnlyList<Node> nodes, IEnumerable<string> settings, Report report, NodeLogs logs)
    : Ring(NodeRing.Product, nodes.Count - 1)
{
    private static readonly TimeSpan Poll = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan Reminder = TimeSpan.FromSeconds(30);

    private readonly Lock _lock = new();
    private readonly HttpClient _http = new() { Timeout = TimeSpan.FromSeconds(10) };
    private readonly Dictionary<Node, int> _clusterPorts = nodes.ToDictionary(node => node, _ => FreePorts.Next());
    private bool _hasEnded;

    public IReadOnlyList<Node> Nodes => nodes;

    public IEnumerable<Node> Founders => nodes.SkipLast(1);

    public Node Spare => nodes[^1];

    /// <summary>The spare is one as long as it has a folder.</summary>
    public IReadOnlyList<Node> Members => Directory.Exists(Spare.DataFolder) ? nodes : [.. Founders];

    /// <summary>Where the nodes listen for Akka.Cluster.</summary>
    public IEnumerable<int> ClusterPorts => _clusterPorts.Values;

    public override IReadOnlyList<Way> Ways { get; } = [new("all nodes", IsSpread: true)];

    /// <param name="build">A published <c>KvNode.dll</c>.</param>
    public static Node[] NewNodes(string folder, IEnumerable<int> remotePorts, string build) =>
    [
        .. remotePorts.Select((port, index) => new Node($"node{index + 1}", Path.Combine(folder, $"node{index + 1}"))
        {
            RemotePort = port, Binary = build,
        }).Select(NodeRing.RunAsDeployed),
    ];

    public override ChildProcess ProcessOf(int server) => nodes[server].Process;

    public override IStoreClient Connect(int server) => ClientOf(nodes[server], "");

    /// <param name="query">More parameters for each request, as <c>&amp;ack=1</c>.</param>
    public static NodeClient ClientOf(Node node, string query) => new(node.Url, secure: null, query);

    public override Task Start() => Start(CancellationToken.None);

    /// <summary>Launches the members that do not run, and waits until all are ready and see each other.</summary>
    public async Task Start(CancellationToken end)
    {
        // All start at once: a node that runs keeps dialling the absent ones, and so starves those that start later.
        var members = Members;
        foreach (var node in members.Where(node => !node.IsRunning))
        {
            if (logs.Follows(node))
                report.Note($"**{node.Name} had ended with {node.Process.ExitCode}**, and is started again");
            await Launch(node, joins: node == Spare);
        }

        foreach (var node in members)
        {
            await UntilReady(node, end);
            await Until(
                node, "/metrics", text => Sum(text, "kv_peer_up") < members.Count - 1 ? "a peer is down" : null, end);
        }

        await Until(nodes[0], "/v0/cluster", text => text.Contains("\"identity\":\"") ? null : "no identity", end);
    }

    /// <summary>It runs on the pool, since it may block.</summary>
    /// <param name="joins">Whether it asks the first node for the ring, rather than knows the founders.</param>
    /// <param name="options">More options of <c>run</c>.</param>
    public Task Launch(Node node, bool joins, params string[] options) => Task.Run(() =>
    {
        string[] all = ["kv.replication.default-from=3", $"kv.cluster.port={_clusterPorts[node]}", .. settings];
        string[] arguments = [.. all.SelectMany(setting => new[] { "--set", setting }), .. options];
        lock (_lock)
        {
            ObjectDisposedException.ThrowIf(_hasEnded, this);
            if (joins)
                node.Launch("", [.. arguments, "--join", nodes[0].Address]);
            else
                node.Launch(string.Join(',', Founders.Select(founder => founder.Address)), arguments);
            logs.Follow(node);
        }
    });

    public Task UntilReady(Node node, CancellationToken end) => Until(node, "/health/ready", _ => null, end);

    /// <summary>Waits until no member moves or cleans up any data.</summary>
    /// <returns>What the clock showed when that was first so.</returns>
    public async Task<TimeSpan> UntilAtRest(Stopwatch clock, CancellationToken end)
    {
        // A node is idle for a moment between two stages, so only a second look that finds nobody busy counts.
        for (TimeSpan? since = null; ; await Task.Delay(5 * Poll, end))
        {
            var wasBusy = false;
            foreach (var node in Members)
                wasBusy |= await Until(node, "/metrics", Transfer, end);
            if (since is { } time && !wasBusy)
                return time;
            since = clock.Elapsed;
        }

        static string? Transfer(string metrics) =>
            Sum(metrics, "kv_ring_moving") + Sum(metrics, "kv_transfer_active") > 0
                ? $"moving; {Sum(metrics, "kv_transfer_remaining_partitions")} partitions are left here"
                : null;
    }

    protected override void End()
    {
        lock (_lock)
        {
            _hasEnded = true;
            try
            {
                // Disposal waits for each process, which takes long while the others keep the cores busy.
                foreach (var node in nodes.Where(node => node.IsRunning))
                    node.Process.Kill();
                logs.Take();
            }
            finally
            {
                foreach (var node in nodes)
                    node.Dispose();
                _http.Dispose();
            }
        }
    }

    protected override string FolderOf(int server) => nodes[server].DataFolder;

    protected override Task<Answer> Check() => ProbeAll(Connect);

    /// <summary>Asks a node until it answers 200, with a text to which there is no objection.</summary>
    /// <returns>Whether it had to ask more than once.</returns>
    private async Task<bool> Until(Node node, string path, Func<string, string?> objection, CancellationToken end)
    {
        var silence = Stopwatch.StartNew();
        var hasWaited = false;
        while (await Ask(node, path, objection) is { } reason)
        {
            if (!node.IsRunning)
                throw new InvalidOperationException($"{node.Name} has ended with {node.Process.ExitCode}");
            if (end.IsCancellationRequested)
                throw new TimeoutException($"{node.Name}, {path}: {reason}");
            if (silence.Elapsed > Reminder)
            {
                report.Say($"waiting for {node.Name}, {path}: {reason}");
                silence.Restart();
            }

            hasWaited = true;
            await Task.Delay(Poll, CancellationToken.None);
        }

        return hasWaited;
    }

    private async Task<string?> Ask(Node node, string path, Func<string, string?> objection)
    {
        try
        {
            using var answer = await _http.GetAsync(new Uri(node.Url, path));
            var text = await answer.Content.ReadAsStringAsync();
            return answer.IsSuccessStatusCode ? objection(text) : text.ReplaceLineEndings(" ");
        }
        catch (Exception error) when (error is HttpRequestException or TaskCanceledException)
        {
            return error.Message;
        }
    }
}
