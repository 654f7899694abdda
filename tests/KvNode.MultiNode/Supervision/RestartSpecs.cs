using System.Net;
using Akka.Cluster;
using KvMessages;
using KvMessages.Replica;
using KvNode.Admin.Pbm.Palettes;
using KvNode.Clustering;
using KvNode.Hints;
using KvNode.Repair;
using KvNode.Replica;
using KvNode.Replica.Lookups;
using KvTesting.Telemetry;
using Microsoft.Extensions.Logging;

namespace KvNode.MultiNode.Supervision;

/// <summary>Each part of a ring's first node throws once, and then does its work again.</summary>
public sealed class RestartSpecs(RestartSpecs.Ring ring) : IClassFixture<RestartSpecs.Ring>
{
    private const string All = "ack=3";

    /// <summary>No background work writes to its partition, where a failure would end the node.</summary>
    private const string Plain = "plain";

    private static readonly Dictionary<string, Func<RestartSpecs, Task>> Work = new()
    {
        ["front"] = spec => spec.Writes(),
        ["parcels"] = spec => spec.Writes(),
        ["link"] = spec => spec.Writes(),
        ["replicas"] = spec => spec.Writes(),
        ["row-finder"] = spec => spec.ReadsAbsentKey(),
        ["journal-log"] = spec => spec.Writes(),
        ["watches"] = spec => spec.Watches(),
        ["reporter"] = spec => Serves(spec.Node, "/v0/cluster"),
        ["ranges"] = spec => spec.Lists(),
        ["range-reader"] = spec => spec.Lists(),
        ["rechecker"] = spec => spec.Lists(),
        ["connections"] = spec => spec.Ask<string>(RemoteConnections.Name, new RemoteConnections.Show()),
        ["peers"] = spec => spec.DeliversHints(),
        ["hints"] = spec => spec.DeliversHints(),
        ["hint-store"] = spec => spec.DeliversHints(),
        ["journal-syncer"] = spec => spec.IsWokenByItsTimer("journal-syncer"),
        ["health"] = spec => spec.IsWokenByItsTimer("health"),
        ["read-prober"] = spec => spec.IsWokenByItsTimer("health"),
        ["finisher"] = spec => spec.IsWokenByItsTimer("finisher"),
        ["ring"] = spec => spec.IsRefilled(),
        ["mover"] = spec => spec.IsRefilled(),
        ["cluster"] = spec => spec.JoinsTheCluster(),
        ["flusher"] = spec => spec.Flushes(),
        ["promise-closer"] = spec => spec.ClosesPromises(),
        ["sweeper"] = spec => spec.Removes(key => spec.Node.Client.Put(key, "v", $"{All}&ttl=1ms")),
        ["expiries"] = spec => spec.ReportsExpiries(),
        ["tombstones"] = spec => spec.Removes(key => spec.Node.Client.Delete(key, All)),
        ["scrubber"] = spec => spec.Logs("scrub"),
        ["space"] = spec => spec.MeasuresSpace(),
        ["history"] = spec => spec.RecordsHistory(),
        ["trees"] = spec => spec.IsRepaired(),
        ["repairer"] = spec => spec.IsRepaired(),
        ["surveyor"] = spec => spec.IsRepaired(),
        ["schedulers"] = spec => spec.IsRepaired(),
        ["scheduler"] = spec => spec.IsRepaired(),
    };

    public static TheoryData<string> Parts => [.. Work.Keys];

    /// <summary>It gets the first lookup.</summary>
    private static string LastFinder => $"{RowFinder.NamePrefix}{NodeLimits.Default.RowFinders - 1}";

    private TestNode Node => ring.Cluster[0];

    [Theory]
    [MemberData(nameof(Parts))]
    public async Task A_part_that_throws_takes_its_work_up_again(string part)
    {
        NodeErrors.Expect(Failures.Reason);
        var actor = await Node.Find(part, part == "row-finder" ? LastFinder : null);
        var logged = Logs(Failures.Reason);

        await actor.Throw();

        // Logged any later, the error would count against a test that does not expect it.
        await logged;
        await Work[part](this);
        await Eventually.Holds(() => Node.Host.Status.IsReady, "the node is ready");
    }

    private static async Task Serves(TestNode node, string path)
    {
        using var http = new HttpClient { BaseAddress = node.Url };
        await Eventually.Holds(
            async () => (await http.GetAsync(new Uri(path, UriKind.Relative))).StatusCode == HttpStatusCode.OK, path);
    }

    private static Task Succeeds(Func<Task<Answer>> request) =>
        Eventually.Holds(request, answer => answer.IsSuccess, "the request succeeds", Eventually.Patience);

    private Task<T> Ask<T>(string actor, object message) =>
        Node.Host.System.ActorSelection($"/user/{actor}").Ask<T>(message, Eventually.Patience);

    private Task Writes() => Succeeds(() => Node.Client.Put(Plain, "value", All));

    private Task<Held> ReadsAbsentKey() => Ask<Held>(Replicas.Name, new ReadReplica(Key.Of("absent")));

    private async Task Lists()
    {
        // The readers take turns.
        for (var i = 0; i < 4; i++)
            await Serves(ring.Cluster[1], $"/v0/keys?{All}");
    }

    private async Task Watches()
    {
        await Writes();
        await Succeeds(() => Node.Client.Poll(Plain, seen: null));
    }

    /// <summary>Only polls wake it. This ring sweeps so soon that a <c>delete</c> would prove nothing.</summary>
    private async Task ReportsExpiries()
    {
        using var watcher = new Watcher("expiring/");
        await watcher.Connect(Node.Url);
        await IsWokenByItsTimer("expiries");
    }

    private async Task IsWokenByItsTimer(string part) => await (await Node.Find(part)).Throw(awaitsTimer: true);

    private async Task DeliversHints()
    {
        var counters = ((HintBuffer)Node.Host.Replication.Hints!).Counters;
        var away = ring.Cluster[2];
        await away.Stop();
        await Succeeds(() => Node.Client.Put(Plain, "missed"));
        await Eventually.Holds(() => counters.PendingFor(away.Address).Count > 0, "a hint is stored");
        // If its first reading of a peer's clock takes as long as the short drift, its saved ceiling looks too high.
        NodeErrors.Expect(2121);
        await ring.Cluster.Start(away, Ring.Settings);
        await Eventually.Holds(() => counters.Pending.Count == 0, "the hint is delivered");
        await Writes();
    }

    private async Task IsRefilled()
    {
        var refilled = Logs("refilled");
        var former = (await Node.Ring()).Find(Node.Address)!.Incarnation;
        await Node.Change(new Renew());
        await ring.Cluster.Nodes.Agree("all hear of the loss", state => state.Find(Node.Address)!.Incarnation > former);
        await refilled;
    }

    private Task JoinsTheCluster() => Eventually.Holds(
        async () => (await Ask<ClusterView>(ClusterJoiner.Name, new ClusterView.Get())).Cluster
            is { SelfMember.Status: MemberStatus.Up, State.Members.Count: 3 },
        "the node is one of three members");

    private async Task Flushes()
    {
        using var metrics = new MetricsClient();
        // One flush follows the restart, and only the timer begins a second.
        var before = await Count();
        await Eventually.Holds(async () => await Count() > before + 1, "the state is flushed");

        async Task<double> Count() =>
            (await metrics.Read(Node)).Samples.GetValueOrDefault("kv_flush_duration_seconds_count");
    }

    private async Task ClosesPromises()
    {
        await Succeeds(() => Node.Client.PutIf("If-None-Match: *", "conditional", "value"));
        await Succeeds(() => Node.Client.Put("promised", "value", All));
        var held = await ring.Cluster.Inspector.Read(Node.Address, Key.Of("promised"));
        await ring.Cluster.Inspector.AbandonBallot(Node.Address, held!);
        using var metrics = new MetricsClient();
        await Eventually.Holds(
            async () => (await metrics.Read(Node)).Samples["kv_promises_open"] == 0, "the promise is closed");
    }

    private async Task Removes(Func<string, Task<Answer>> write)
    {
        await Succeeds(() => write("gone"));
        await Eventually.Holds(
            async () => await ring.Cluster.Inspector.Read(Node.Address, Key.Of("gone")) is null, "the row is gone");
    }

    private Task Logs(string text)
    {
        var before = Count();
        return Eventually.Holds(() => Count() > before, $"the node logs '{text}'");

        int Count() => ring.Log.Lines.Count(line => line.Contains(text, StringComparison.OrdinalIgnoreCase));
    }

    private Task MeasuresSpace()
    {
        Node.Host.Status.PutRefusal = "the disk was full a while ago";
        return Writes();
    }

    private async Task RecordsHistory()
    {
        var file = Path.Combine(Node.DataFolder, "history");
        var before = await File.ReadAllTextAsync(file);
        await Writes();
        await Eventually.Holds(async () => await File.ReadAllTextAsync(file) != before, "the history is saved");
    }

    private Task IsRepaired()
    {
        var since = Node.Host.Replication.Clock.Expiry.Now;
        return Eventually.Holds(
            async () => (await Ask<Surveyor.Taken>(Surveyor.Name, new Surveyor.Take())).Roots.Answers
                .Count(answer => answer.Roots.Partitions.All(partition => partition.Mark.RepairedAt > since)) == 3,
            "all partitions are repaired");
    }

    public sealed class Ring : IAsyncLifetime
    {
        internal static string[] Settings { get; } =
        [
            .. Repairs.Quick, "kv.log.level=info", "kv.hints.enabled=on", "kv.peers.history-interval=50ms",
            "kv.cluster { enabled = on, sharding = off, start-delay = 100ms, look-interval = 200ms }",
            "kv.repair { interval = 500ms, retry-after = 200ms }", "kv.tombstones.gc-grace=1s",
            // A sweep stays behind the time by the drift.
            "kv.clock { max-drift = 2s, ceiling-window = 500ms }",
            "kv.storage { sweep-interval = 100ms, flush-interval = 200ms, scrub-interval = 200ms }",
        ];

        internal TestCluster Cluster { get; } = TestCluster.Empty();

        internal RecordingLog Log { get; } = new(LogLevel.Information);

        public async Task InitializeAsync()
        {
            TestNode[] nodes = [Cluster.Add(), Cluster.Add(), Cluster.Add()];
            nodes[0].Loggers = Log;
            await Task.WhenAll(nodes.Select(node => Cluster.Start(node, Settings)));
            await nodes.AreFounded();
        }

        public async Task DisposeAsync()
        {
            await Cluster.DisposeAsync();
            Log.Dispose();
        }
    }
}
