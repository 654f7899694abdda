using System.Net;
using System.Text.RegularExpressions;

namespace KvCluster.Tests.Releases;

/// <summary>Nodes of a released commit and of today's in one ring.</summary>
public sealed partial class UpgradeTests : IDisposable
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(60);

    private readonly Cluster _cluster = new(new RingOptions { Nodes = 3, Copies = null });
    private readonly History _history = new();
    private readonly List<Absence> _absences = [];

    /// <summary>Written once each, while a node is away. The load's own keys are soon overwritten.</summary>
    private readonly List<string> _kept = [];

    [Fact, Needs(Need.Releases)]
    public async Task A_ring_is_upgraded_node_by_node_under_load_and_can_go_back_until_its_last_node_is()
    {
        var released = new ReleasedBuild(ReleasedBuild.BeforeLevels);
        await using var load = await StartUnderLoad(released);
        var (former, today) = (released.Node, KvNodeBinary.Path);

        // Two nodes are upgraded, the third restarts as it is, and the first goes back and forth.
        foreach (var (node, build) in new[] { (0, today), (1, today), (2, former), (0, former), (0, today) })
        {
            await Restart(load, node, build);
            Assert.All(_cluster.Nodes, member => Assert.Equal("", IdentityOf(member)));
            if ((node, build) == (0, former))
                await MixedRingWatches.SayWhyNotWithOneUpgraded(_cluster[1], _cluster[2]);
            if (node == 1)
                await MixedRingWatches.WorkWithTwoUpgraded(_cluster[0], _cluster[2]);
        }

        await MixedRingListing.Check(_cluster[0], _cluster[2], _kept);
        await ConditionsAreRefusedFor(_cluster[2]);
        await MixedRingBatches.Check(upgraded: _cluster[0], former: _cluster[2]);
        await Restart(load, 2, today);
        var identities = await Eventually.Holds(
            () => Task.FromResult(_cluster.Nodes.Select(IdentityOf).ToList()), all => !all.Contains(""),
            "every node has saved an identity", Limit);
        await ConditionsWork();
        await AssertNothingLost(load);
        Assert.Contains(Assert.Single(identities.Distinct()), await StatusByPbmOf(released));
        await FormerReleaseRefusesFolderOf(_cluster[0], released, format: 4);
    }

    [Fact, Needs(Need.Releases)]
    public async Task A_ring_from_before_zones_keeps_identity_conditions_and_watches_and_then_applies_zones()
    {
        var released = new ReleasedBuild(ReleasedBuild.BeforeZones);
        await using var load = await StartUnderLoad(released);
        using KvClient first = new(_cluster[0].Url), last = new(_cluster[2].Url);
        await using var counter = new CounterLoad([first, last], clients: 2);
        await counter.WaitForProgress(5);
        var (identity, today) = (IdentityOf(_cluster[0]), KvNodeBinary.Path);

        foreach (var (node, build) in new[] { (0, today), (1, today), (0, released.Node), (2, today), (0, today) })
        {
            _cluster[node].Zone = build == today ? $"rack-{node}" : null;
            await Restart(load, node, build);
            await counter.WaitForProgress(5);
            await MixedRingWatches.SeeWrite(_cluster[0], through: _cluster[2], $"watched{_absences.Count}/");
            if (node == 2)
                await ZonesAreRefusedFor(_cluster[0]);
        }

        await ApplyZones();
        await counter.WaitForProgress(5);
        await counter.StopAndCheck();
        await AssertNothingLost(load);
        Assert.NotEmpty(identity);
        Assert.All(_cluster.Nodes, node => Assert.Equal(identity, IdentityOf(node)));
        Assert.Contains(identity, await StatusByPbmOf(released));
        await LargeValuesGoToBlobFiles(_cluster[1]);
        await FormerReleaseRefusesFolderOf(_cluster[1], released, format: 5);
    }

    [Fact, Needs(Need.Releases)]
    public async Task A_ring_of_the_latest_release_keeps_zones_and_blob_files_and_can_go_back_until_a_transaction()
    {
        var released = new ReleasedBuild(ReleasedBuild.Latest);
        foreach (var node in _cluster.Nodes)
            node.Zone = $"rack-{node.Name}";
        await using var load = await StartUnderLoad(released);
        await ZonesAreApplied();
        await LargeValuesGoToBlobFiles(_cluster[0]);
        using KvClient first = new(_cluster[0].Url), last = new(_cluster[2].Url);
        await using var counter = new CounterLoad([first, last], clients: 2);
        var (identity, today) = (IdentityOf(_cluster[0]), KvNodeBinary.Path);

        foreach (var (node, build) in new[] { (0, today), (1, today), (2, today), (0, released.Node) })
        {
            await Restart(load, node, build);
            await counter.WaitForProgress(5);
            if (node == 1)
                await MixedRingTransactions.WritesAreRefused(upgraded: _cluster[0], former: _cluster[2]);
            if (node > 0)
                await MixedRingTransactions.ReadsWork(_cluster[0], _kept[0]);
        }

        await MixedRingWatches.SeeWrite(_cluster[0], through: _cluster[2], "watched/");
        Assert.Equal("5", FormatOf(_cluster[0]));
        await Restart(load, 0, today);
        await MixedRingTransactions.WritesWork(_cluster[0]);
        await counter.StopAndCheck();
        await AssertNothingLost(load);
        await ZonesAreApplied();
        Assert.All(_cluster.Nodes, node => Assert.Equal(identity, IdentityOf(node)));
        await FormerReleaseRefusesFolderOf(_cluster[0], released, format: 6);
    }

    public void Dispose() => _cluster.Dispose();

    /// <summary>Empty while the node's ring has none.</summary>
    private static string IdentityOf(Node node) => IdentityLine().Match(RingOf(node)).Groups[1].Value;

    private static string RingOf(Node node) => File.ReadAllText(Path.Combine(node.DataFolder, "ring"));

    private static void AssertUntroubled(Node node) =>
        Assert.False(Trouble().IsMatch(node.Process.Output), $"{node.Name} said:\n{node.Process.Output}");

    private static string FormatOf(Node node) => File.ReadAllText(Path.Combine(node.DataFolder, "format"));

    /// <summary>A PUT with <c>If-None-Match: *</c>.</summary>
    private static async Task<(HttpStatusCode Status, string Body)> Create(Node through, string key)
    {
        using var client = new HttpClient { DefaultRequestHeaders = { { "If-None-Match", "*" } } };
        using var answer = await client.PutAsync(
            new Uri(through.Url, $"/v0/entity?id={key}&timeout=30000"), new StringContent(key));
        return (answer.StatusCode, await answer.Content.ReadAsStringAsync());
    }

    /// <summary>A backup checks the format as a start does, and needs no stop of the node.</summary>
    private static async Task FormerReleaseRefusesFolderOf(Node node, ReleasedBuild released, int format)
    {
        NodeErrors.Expect(22);
        using var former = new ChildProcess(
            [released.Node, "backup", "--data", node.DataFolder, "--to", node.DataFolder + "-backup"]);
        await former.WaitForExit(Limit);
        Assert.Matches($"has (the )?format {format}", former.Output);
        Assert.NotEqual(0, former.ExitCode);
    }

    private static async Task LargeValuesGoToBlobFiles(Node node)
    {
        await Eventually.Holds(WriteAndFlush, hasAny => hasAny, "the state has a blob file", Limit);
        await LargeValue.Read(node);

        async Task<bool> WriteAndFlush()
        {
            await LargeValue.Write(node);
            await Pbm(KvNodeBinary.Pbm, node, "flush");
            return Directory.EnumerateFiles(Path.Combine(node.DataFolder, "state"), "*.blob").Any();
        }
    }

    private async Task ConditionsAreRefusedFor(Node former)
    {
        var refusal = await Eventually.Holds(
            () => Create(_cluster[0], "created"),
            answer => answer.Body.Contains($"an earlier release runs on 127.0.0.1:{former.RemotePort}"),
            "a conditional write is refused for the node of the released commit", Limit);
        Assert.Equal(HttpStatusCode.ServiceUnavailable, refusal.Status);
    }

    private async Task ConditionsWork()
    {
        Assert.All(_cluster.Nodes, node => Assert.Equal("3", FormatOf(node)));
        Assert.Equal(HttpStatusCode.Created, (await Create(_cluster[1], "created")).Status);
        _kept.Add("created");
        Assert.Equal(HttpStatusCode.PreconditionFailed, (await Create(_cluster[2], _kept[0])).Status);
        await Eventually.Holds(
            () => Task.FromResult(_cluster.Nodes.All(node => FormatOf(node) == "4")), haveAll => haveAll,
            "every data folder has format 4", Limit);
    }

    private async Task ZonesAreRefusedFor(Node former)
    {
        var (exitCode, refusal) = await Pbm(KvNodeBinary.Pbm, _cluster[1], "zones", "--apply");
        Assert.Equal(1, exitCode);
        Assert.Contains($"127.0.0.1:{former.RemotePort}", refusal);
        Assert.All(_cluster.Nodes, node => Assert.Contains("\nlevel 2 ", RingOf(node)));
    }

    private async Task ApplyZones()
    {
        await Eventually.Holds(
            () => Pbm(KvNodeBinary.Pbm, _cluster[1], "zones", "--apply"), answer => answer.ExitCode == 0,
            "the zones are accepted", Limit);
        await ZonesAreApplied();
    }

    private Task ZonesAreApplied() => Eventually.Holds(
        () => _cluster.Nodes.All(node => RingOf(node).Contains($"former=1:{node.Zone} ")),
        "every node has finished the move into its zone");

    private async Task<LoadDriver> StartUnderLoad(ReleasedBuild released)
    {
        await released.Make();
        foreach (var node in _cluster.Nodes)
            Launch(node, released.Node);
        await Task.WhenAll(_cluster.Nodes.Select(node => node.WaitUntilReady()));
        return new LoadDriver(_cluster.Nodes.Select(node => node.Url), _history) { IsLight = true };
    }

    private async Task AssertNothingLost(LoadDriver load)
    {
        await load.WaitForProgress(50, Limit);
        await load.Stop();
        await load.ReadAll();

        Assert.Empty(HistoryChecker.Objections(_history.Operations));
        Assert.DoesNotContain(_history.Operations, operation =>
            !operation.IsAcknowledged && !_absences.Exists(absence => absence.Explains(operation)));
        foreach (var node in _cluster.Nodes)
        {
            using var client = new KvClient(node.Url);
            foreach (var key in _kept)
                Assert.Equal(key, (await client.Get(key)).Body);
            AssertUntroubled(node);
        }
    }

    private void Launch(Node node, string build)
    {
        node.Binary = build;
        // This node is asked for the watch that must time out.
        string[] more = node == _cluster[1] && build == KvNodeBinary.Path ? ["--set", "kv.watch.timeout=1s"] : [];
        _cluster.Launch(node, ["--set", "kv.ring.gossip-interval=100ms", .. more]);
    }

    private async Task Restart(LoadDriver load, int index, string build)
    {
        await LargeValue.Write(_cluster[index]);
        var (node, stopped) = (_cluster[index], Clock.Now);
        await node.Stop();
        AssertUntroubled(node);
        foreach (var other in _cluster.Nodes.Where(other => other != node))
            await Keep(other);
        Launch(node, build);
        await node.WaitUntilReady();
        _absences.Add(new Absence(index, stopped, Clock.Now));
        await LargeValue.Read(node);
        await load.WaitForProgress(50, Limit);
    }

    private async Task Keep(Node through)
    {
        using var client = new KvClient(through.Url);
        foreach (var options in new[] { "", "ttl=3600000" })
        {
            var key = $"kept{_kept.Count}";
            var written = await client.Put(key, key, options);
            Assert.True(written.IsSuccess, $"through {through.Name}: {written}\n{_cluster.Output}");
            _kept.Add(key);
        }
    }

    private async Task<string> StatusByPbmOf(ReleasedBuild released) =>
        (await Pbm(released.Pbm, _cluster[0], "status")).Output;

    private static async Task<(int? ExitCode, string Output)> Pbm(string program, Node node, params string[] words)
    {
        using var pbm = new ChildProcess([program, $"127.0.0.1:{node.PbmPort}", "kv", .. words]);
        await pbm.WaitForExit(Limit);
        return (pbm.ExitCode, pbm.Output);
    }

    [GeneratedRegex(@"^level \d+ identity (\w+)$", RegexOptions.Multiline)]
    private static partial Regex IdentityLine();

    /// <summary>A message or ring that the node does not understand.</summary>
    [GeneratedRegex("cannot be read|another ring", RegexOptions.IgnoreCase)]
    private static partial Regex Trouble();
}
