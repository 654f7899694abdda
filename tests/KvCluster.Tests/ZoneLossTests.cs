using System.Net.Http.Json;
using System.Text.Json.Nodes;
using KvCluster.Tests.Data;
using Xunit.Abstractions;

namespace KvCluster.Tests;

/// <summary>Nine nodes in three zones, with three copies.</summary>
public sealed class ZoneLossTests(ITestOutputHelper output) : IDisposable
{
    private const string Prefix = "rows/";
    private const string LostZone = "c";

    /// <summary>Without zones, about a fifth of them would have two copies on the lost nodes.</summary>
    private const int Rows = 24;

    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(2);

    private readonly HttpClient _http = new();

    // Nine cold nodes on few cores stall for seconds. A killed peer is noticed by its closed connection all the same.
    private readonly Cluster _cluster = new(new RingOptions
    {
        Nodes = 9,
        Zones = ["a", "b", LostZone],
        Settings =
        [
            "kv.replication.deadline=30s", "kv.replication.slow-after=20s", "kv.peers.silent-after=30s",
            "kv.http.overload-wait=20s",
        ],
    });

    private static IEnumerable<string> Keys => Enumerable.Range(0, Rows).Select(row => $"{Prefix}{row:00}");

    public void Dispose()
    {
        _http.Dispose();
        _cluster.Dispose();
    }

    [Fact, Needs(Need.ShellTools)]
    public async Task After_kill_9_of_a_whole_zone_the_other_nodes_serve_everything()
    {
        await Found();
        var history = new History();
        await using var load =
            new LoadDriver(_cluster.Nodes.Select(node => node.Url), history, workers: 4, keysPerWorker: 6)
            {
                IsLight = true,
            };
        var rows = await WriteRows(_cluster[2], "before", _ => "If-None-Match: *");
        await load.WaitForProgress(60, Limit);

        await Task.WhenAll(_cluster.Nodes.Where(node => node.Zone == LostZone).Select(node => node.Kill()));
        var due = Clock.Now + TimeSpan.TicksPerSecond;
        await Eventually.Holds(() => Served(history, due).Count >= 100, "requests without the zone", Limit);
        await ChangeWatchedRows(rows);
        await ListAndSaveRows();
        await load.Stop();
        await load.ReadAll();

        output.WriteLine($"{history.Operations.Count} requests, {history.AcknowledgedWrites} acknowledged writes. "
            + $"Through the survivors: {Served(history, due).Count} requests after the outage's first second, and "
            + $"{Served(history, 0).Count(request => !request.IsAcknowledged)} failures in the whole run");
        Assert.Empty(HistoryChecker.Objections(history.Operations));
        Assert.All(Served(history, due), request => Assert.True(request.IsAcknowledged, $"{request}"));
    }

    /// <summary>The requests through the surviving nodes.</summary>
    private List<Operation> Served(History history, long since) =>
        [.. history.Operations.Where(request => request.Start >= since && _cluster[request.Node].Zone != LostZone)];

    private async Task Found()
    {
        await _cluster.StartStopped();
        foreach (var node in _cluster.Nodes)
        {
            await Eventually.Holds(
                () => _http.GetFromJsonAsync<JsonNode>(new Uri(node.Url, "/v0/cluster")),
                ring => !(bool)ring!["moving"]! && ring["members"]!.AsArray().All(one => one!["zone"] is not null),
                $"{node.Name} sees the zones applied", Limit, everyMs: 500);
        }
    }

    private static async Task<Dictionary<string, Answer>> WriteRows(
        Node node, string value, Func<string, string> conditionOf, int status = 201)
    {
        using var client = new KvClient(node.Url);
        var answers = new Dictionary<string, Answer>();
        foreach (var key in Keys)
        {
            answers[key] = await client.PutIf(conditionOf(key), key, value);
            Assert.True((int?)answers[key].Status == status, $"{key}={value} through {node.Name}: {answers[key]}");
        }

        return answers;
    }

    private async Task ChangeWatchedRows(Dictionary<string, Answer> rows)
    {
        using var watcher = new Watcher(Prefix);
        await watcher.Connect(_cluster[0].Url);
        Assert.Equal(CopyOf("before"), await watcher.Synced());

        await WriteRows(_cluster[1], "after", key => rows[key].IfMatch);
        await watcher.Reaches(CopyOf("after"));
        await WriteRows(_cluster[3], "stale", key => rows[key].IfMatch, status: 412);

        static string CopyOf(string value) => string.Join(' ', Keys.Select(key => $"{key}={value}"));
    }

    private async Task ListAndSaveRows()
    {
        var page = await _http.GetFromJsonAsync<JsonNode>(new Uri(_cluster[4].Url, $"/v0/keys?prefix={Prefix}"));
        Assert.Equal(Keys, page!["entries"]!.AsArray().Select(entry => (string)entry!["key"]!));

        using var shell = new Shell(_cluster[4].Url);
        var said = await shell.Run($"akka-kv snapshot save place --prefix {Prefix} --timeout 1m");
        Assert.Contains($"Saved {Rows} ", said);
    }
}
