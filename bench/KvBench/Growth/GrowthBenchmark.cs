using System.Diagnostics;
using KvBench.Phases;
using KvBench.Watches;

namespace KvBench.Growth;

/// <summary>The phases of one ring. Idling is measured between the loads, as young nodes keep getting faster.</summary>
internal sealed class GrowthBenchmark(
    LoggedRing ring, NodeLogs logs, GrowthPlan plan, Report report, GrowthFigures figures)
{
    private const int LightRate = 5;

    /// <summary>A node that uses less of a core than this has nothing left to do from its start or a load.</summary>
    private const double CalmShare = 0.07;

    private static readonly TimeSpan StartLimit = TimeSpan.FromMinutes(4);
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(90);
    private static readonly TimeSpan NoticeLimit = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan CalmingLimit = Scale.Seconds(30);
    private static readonly TimeSpan WarmUpLength = Scale.Seconds(15);
    private static readonly TimeSpan LeadIn = Scale.Seconds(2);

    private static readonly DataSet Data = new(300, ValueSize: 100);

    /// <summary>Over a hundred keys follow the last of those that begin with <c>key1</c>.</summary>
    private static readonly Workload Pages =
        new("page", (_, random) => new Page("key", $"key{random.Next(100, 200)}", Limit: 100));

    private readonly Dictionary<Node, (HttpClient Http, Watcher Watcher)> _watches = [];
    private Usage? _idle;
    private Usage? _withPuts;
    private bool _isVictimDead;
    private int _falseDowns;

    private Node Victim => ring.Nodes[ring.Size - 1];

    public async Task Run(CancellationToken cancellation)
    {
        var runner = new PhaseRunner(report, cancellation);
        await runner.Run(Named("start"), StartLimit, Start);
        if (ring.Founders.Any(node => !node.IsRunning))
            await runner.Run(Named("second start"), StartLimit, Start);
        await runner.Run(Named("warm-up"), StartLimit, WarmUp);
        logs.Take();
        (string Name, Func<CancellationToken, Task> Run)[] phases =
        [
            ("PUTs", Puts), ("idling", Idle), ("pages", List), ("watches", Watch), ("join", Join), ("kill", Kill),
            ("end of the watches", EndWatches),
        ];
        foreach (var (name, phase) in phases)
        {
            await runner.Run(Named(name), Limit + plan.Window, phase);
            ReadLogs(Named(name));
        }

        Set("false \"is down\" lines after the warm-up", $"{_falseDowns:N0}");
    }

    private async Task Start(CancellationToken end)
    {
        var clock = Stopwatch.StartNew();
        await ring.Start(end);
        Set("start: s until all see each other", $"{clock.Elapsed.TotalSeconds:F0}");
    }

    /// <summary>
    /// Sends one request at a time, since each node compiles code for its first ones, and the cores may be nearly full.
    /// </summary>
    private async Task WarmUp(CancellationToken end)
    {
        var requests = Enumerable.Range(0, Data.Count).Select(index => (Request)Data.PutOf(index, Random.Shared))
            .Concat(Enumerable.Repeat(new Page("key", "key1", Limit: 100), ring.Size));
        foreach (var (index, request) in requests.Index())
        {
            using var client = LoggedRing.ClientOf(ring.Nodes[index % ring.Size], query: "");
            while (!(await client.Ask(request)).IsSuccess)
                await Task.Delay(LeadIn, end);
        }

        await Task.Delay(WarmUpLength, end);
        await Calm("warm-up", end);
    }

    private async Task Puts(CancellationToken end) => _withPuts = await Under("PUTs", Data.Puts, plan.Puts, end);

    private async Task Idle(CancellationToken end)
    {
        _idle = await Measure(end);
        DrawIdle("idle", _idle);
        Set("idle: of those packets, Akka.Cluster's", $"{_idle.ClusterPackets / ring.Size:F1}");
        Set("idle: MiB a node", $"{ring.Mebibytes:F0}");
        DrawAdded("a PUT", _withPuts, plan.Puts);
    }

    private async Task List(CancellationToken end) =>
        DrawAdded("a page of 100 keys", await Under("pages", Pages, plan.Pages, end), plan.Pages);

    private async Task Watch(CancellationToken end)
    {
        foreach (var node in ring.Founders)
        {
            end.ThrowIfCancellationRequested();
            var http = new HttpClient { BaseAddress = node.Url, Timeout = Timeout.InfiniteTimeSpan };
            _watches[node] = (http, new Watcher(http, WatchKind.Stream, "config/"));
            await _watches[node].Watcher.Opened();
        }

        await Task.Delay(2 * LeadIn, end);
        DrawIdle("idle, with a watch on each node", await Measure(end));
    }

    private Task Join(CancellationToken end) => UnderLightLoad("join", async () =>
    {
        var clock = Stopwatch.StartNew();
        await ring.Launch(ring.Spare, joins: true);
        await ring.UntilReady(ring.Spare, end);
        Set("join: s from its launch until the node is ready", $"{clock.Elapsed.TotalSeconds:F1}");
        Set("join: s until all are at rest", $"{(await ring.UntilAtRest(clock, end)).TotalSeconds:F1}");
    });

    private Task Kill(CancellationToken end) => UnderLightLoad("kill", async () =>
    {
        await EndWatch(Victim);
        await Task.Delay(LeadIn, end);
        ReadLogs(Named("before the kill"));
        var others = ring.Members.Count - 1;
        var killed = DateTimeOffset.UtcNow;
        _isVictimDead = true;
        await Victim.Kill();
        while (Delays().Count < others && DateTimeOffset.UtcNow - killed < NoticeLimit)
            await Task.Delay(500, end);
        var delays = Delays();
        Set("kill: nodes that notice", $"{delays.Count} of {others}");
        if (delays.Count > 0)
            Set("kill: ms until half of them, and all, do", $"{delays[delays.Count / 2]:N0}; {delays[^1]:N0}");
        await Task.Delay(2 * LeadIn, end);

        List<double> Delays() =>
        [
            .. logs.Peek().Where(line => line.DownPeer == Victim.Address).DistinctBy(line => line.Node)
                .Select(line => (line.Time - killed).TotalMilliseconds).Order(),
        ];
    });

    private Task EndWatches(CancellationToken end) => Task.WhenAll(_watches.Keys.ToList().Select(EndWatch));

    private async Task EndWatch(Node node)
    {
        if (!_watches.Remove(node, out var watch))
            return;
        using var http = watch.Http;
        try
        {
            await watch.Watcher.DisposeAsync();
        }
        catch (Exception error) when (error is InvalidOperationException or IOException or HttpRequestException)
        {
            report.Note($"**{Named($"the watch on {node.Name}")} FAILED:** {error.Message}");
        }
    }

    private async Task Calm(string after, CancellationToken end)
    {
        var clock = Stopwatch.StartNew();
        while (await ring.ShareOfCore(LeadIn) is var cores && cores > CalmShare * ring.Size)
        {
            end.ThrowIfCancellationRequested();
            if (clock.Elapsed < CalmingLimit)
                continue;
            report.Note($"{Named(after)}: {cores:F2} cores are still in use after {clock.Elapsed.TotalSeconds:F0} s");
            return;
        }
    }

    private async Task<Usage> Measure(CancellationToken end)
    {
        await Task.Delay(LeadIn, end);
        return await Usage.Measure(ring, plan.Window);
    }

    private async Task<Usage> Under(string name, Workload load, int rate, CancellationToken end)
    {
        var measuring = Measure(end);
        SetFailures(name, await ring.Pace(ring.Size, load, rate, measuring));
        var usage = await measuring;
        Set($"{name}: cores in use", $"{usage.Cores:F2}");
        return usage;
    }

    /// <summary>The load leaves out the node that is to be killed.</summary>
    private async Task UnderLightLoad(string name, Func<Task> work)
    {
        var working = work();
        var requests = await ring.Pace(ring.Size - 1, Data.Mix("light", puts: 0.5), LightRate, working);
        SetFailures(name, requests);
        Set($"{name}: slowest success, ms", $"{requests.Latency(100):N0}");
        await working;
    }

    private void DrawIdle(string row, Usage usage)
    {
        figures.Draw(ring.Size, row, "packets a second and node", (usage.Packets + usage.ClusterPackets) / ring.Size);
        figures.Draw(ring.Size, row, "% of a core for each node", 100 * usage.Cores / ring.Size);
    }

    private void DrawAdded(string row, Usage? usage, int rate)
    {
        if (usage is null || _idle is null)
            return;
        figures.Draw(ring.Size, row, "packets added", (usage.Packets - _idle.Packets) / rate);
        figures.Draw(ring.Size, row, "ms of CPU time added", 1_000 * (usage.Cores - _idle.Cores) / rate);
    }

    private void SetFailures(string name, Timeline requests)
    {
        Set($"{name}: failed requests", $"{requests.Failed:N0} of {requests.Count:N0}");
        report.NoteFailures(Named(name), requests.Failures);
    }

    private void ReadLogs(string phase)
    {
        var lines = logs.Take();
        lines.RemoveAll(line => _isVictimDead && line.DownPeer == Victim.Address);
        logs.NoteWarnings(phase, lines);
        var downs = lines.FindAll(line => line.DownPeer is not null);
        _falseDowns += downs.Count;
        if (downs.Count(line => line.Node == ring.Spare || line.DownPeer == ring.Spare.Address) is > 0 and var count)
            report.Note($"{phase}: {count} of the {downs.Count} false \"is down\" lines are by or about the new node");
    }

    private string Named(string phase) => $"{ring.Size} nodes, {phase}";

    private void Set(string row, string text) => figures.Set(ring.Size, row, text);
}
