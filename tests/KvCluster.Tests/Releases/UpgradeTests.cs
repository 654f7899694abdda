using System.Net;
using System.Text.RegularExpressions;
using KvTesting.Banking;

namespace KvCluster.Tests.Releases;

/// <summary>Nodes of a released commit and of today's in one ring.</summary>
public sealed partial class UpgradeTests : IDisposable
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(60);

    private readonly Cluster _cluster = new(new RingOptions { Nodes = 3, Copies = null });
    private readonly RollingUpgrade _upgrade;

    public UpgradeTests() => _upgrade = new RollingUpgrade(_cluster);

    [Fact, Needs(Need.Releases)]
    public async Task A_ring_is_upgraded_node_by_node_under_load_and_can_go_back_until_its_last_node_is()
    {
        var released = new ReleasedBuild(ReleasedBuild.BeforeLevels);
        await using var load = await _upgrade.StartUnderLoad(released);
        var former = released.Node;
        var today = KvNodeBinary.Path;

        // Two nodes are upgraded, the third restarts as it is, and the first goes back and forth.
        foreach (var (node, build) in new[] { (0, today), (1, today), (2, former), (0, former), (0, today) })
        {
            await _upgrade.Restart(load, node, build);
            Assert.All(_cluster.Nodes, member => Assert.Equal("", IdentityOf(member)));
            if ((node, build) == (0, former))
                await MixedRingWatches.SayWhyNotWithOneUpgraded(_cluster[1], _cluster[2]);
            if (node == 1)
                await MixedRingWatches.WorkWithTwoUpgraded(_cluster[0], _cluster[2]);
        }

        await MixedRingListing.Check(_cluster[0], _cluster[2], _upgrade.Kept);
        await ConditionsAreRefusedFor(_cluster[2]);
        await MixedRingBatches.Check(upgraded: _cluster[0], former: _cluster[2]);
        await _upgrade.Restart(load, 2, today);
        var identities = await Eventually.Holds(
            () => Task.FromResult(_cluster.Nodes.Select(IdentityOf).ToList()), all => !all.Contains(""),
            "every node has saved an identity", Limit);
        await ConditionsWork();
        await _upgrade.AssertNothingLost(load);
        Assert.Contains(Assert.Single(identities.Distinct()), await StatusByPbmOf(released, through: _cluster[0]));
        await FormerReleaseRefusesFolderOf(_cluster[0], released, format: 4);
    }

    [Fact, Needs(Need.Releases)]
    public async Task A_ring_from_before_zones_keeps_identity_conditions_and_watches_and_then_applies_zones()
    {
        var released = new ReleasedBuild(ReleasedBuild.BeforeZones);
        await using var load = await _upgrade.StartUnderLoad(released);
        using RawClient first = new(_cluster[0].Url), last = new(_cluster[2].Url);
        await using var counter = new CounterLoad([first, last], clients: 2);
        await counter.WaitForProgress(5);
        var identity = IdentityOf(_cluster[0]);
        var today = KvNodeBinary.Path;

        foreach (var (node, build) in new[] { (0, today), (1, today), (0, released.Node), (2, today), (0, today) })
        {
            _cluster[node].Zone = build == today ? $"rack-{node}" : null;
            await _upgrade.Restart(load, node, build);
            await counter.WaitForProgress(5);
            await MixedRingWatches.SeeWrite(_cluster[0], through: _cluster[2], $"watched{_upgrade.Restarts}/");
            if (build != today)
                await MixedRingText.NeedsAnUpgradedNode("batch", upgraded: _cluster[1], former: _cluster[0]);
            if (node == 2)
                await ZonesAreRefusedFor(_cluster[0]);
        }

        await ApplyZones();
        await counter.WaitForProgress(5);
        await counter.StopAndCheck();
        await _upgrade.AssertNothingLost(load);
        Assert.NotEmpty(identity);
        Assert.All(_cluster.Nodes, node => Assert.Equal(identity, IdentityOf(node)));
        Assert.Contains(identity, await StatusByPbmOf(released, through: _cluster[0]));
        await LargeValuesGoToBlobFiles(_cluster[1]);
        await FormerReleaseRefusesFolderOf(_cluster[1], released, format: 5);
    }

    [Fact, Needs(Need.Releases)]
    public async Task A_ring_from_before_transactions_keeps_zones_and_blob_files_and_can_go_back_until_the_first()
    {
        var released = new ReleasedBuild(ReleasedBuild.BeforeTransactions);
        foreach (var node in _cluster.Nodes)
            node.Zone = $"rack-{node.Name}";
        await using var load = await _upgrade.StartUnderLoad(released);
        await ZonesAreApplied();
        await LargeValuesGoToBlobFiles(_cluster[0]);
        using RawClient first = new(_cluster[0].Url), last = new(_cluster[2].Url);
        await using var counter = new CounterLoad([first, last], clients: 2);
        var identity = IdentityOf(_cluster[0]);
        var today = KvNodeBinary.Path;

        foreach (var (node, build) in new[] { (0, today), (1, today), (2, today), (0, released.Node) })
        {
            await _upgrade.Restart(load, node, build);
            await counter.WaitForProgress(5);
            if (node == 1)
                await MixedRingTransactions.WritesAreRefused(upgraded: _cluster[0], former: _cluster[2]);
            if (node > 0)
                await MixedRingTransactions.ReadsWork(_cluster[0], _upgrade.Kept[0]);
        }

        await MixedRingWatches.SeeWrite(_cluster[0], through: _cluster[2], "watched/");
        await MixedRingText.NeedsAnUpgradedNode("batch", upgraded: _cluster[2], former: _cluster[0]);
        Assert.Equal("5", FormatOf(_cluster[0]));
        await _upgrade.Restart(load, 0, today);
        await MixedRingTransactions.WritesWork(_cluster[0]);
        await counter.StopAndCheck();
        await _upgrade.AssertNothingLost(load);
        await ZonesAreApplied();
        Assert.All(_cluster.Nodes, node => Assert.Equal(identity, IdentityOf(node)));
        await FormerReleaseRefusesFolderOf(_cluster[0], released, format: 6);
    }

    [Fact, Needs(Need.Releases)]
    public async Task A_ring_from_before_health_keeps_running_transactions_and_adds_through_upgraded_nodes()
    {
        await UpgradeBankAndTakeFirstNodeBack(new ReleasedBuild(ReleasedBuild.BeforeHealth));

        await MixedRingTransactions.AddsNeedAnUpgradedNode(upgraded: _cluster[2], former: _cluster[0]);
        await MixedRingText.NeedsAnUpgradedNode("batch", upgraded: _cluster[2], former: _cluster[0]);
        await MixedRingText.NeedsAnUpgradedNode("transaction", upgraded: _cluster[2], former: _cluster[0]);
    }

    [Theory, Needs(Need.Releases)]
    [InlineData(ReleasedBuild.BeforeAdmission)]
    [InlineData(ReleasedBuild.BeforeVetoes)]
    public Task A_ring_from_before_vetoes_keeps_running_transactions_and_can_go_back_after_its_last_node(
        string commit) =>
        UpgradeBankAndTakeFirstNodeBack(new ReleasedBuild(commit));

    [Fact, Needs(Need.Releases), InGate]
    public Task A_ring_of_the_latest_release_keeps_running_transactions_and_can_go_back_after_its_last_node() =>
        UpgradeBankAndTakeFirstNodeBack(new ReleasedBuild(ReleasedBuild.Latest));

    public void Dispose() => _cluster.Dispose();

    private async Task UpgradeBankAndTakeFirstNodeBack(ReleasedBuild released)
    {
        await using var load = await _upgrade.StartUnderLoad(released);
        using RawClient first = new(_cluster[0].Url), last = new(_cluster[2].Url);
        await MixedRingTransactions.WritesWork(_cluster[0]);
        var bank = new Bank("bank/", Accounts: 8);
        await bank.Open(first);
        await using var transfers = new BankLoad(bank, [first, last], clients: 2, auditors: 1);
        var identity = IdentityOf(_cluster[0]);
        var today = KvNodeBinary.Path;

        foreach (var (node, build) in new[] { (0, today), (1, today), (2, today), (0, released.Node) })
        {
            await _upgrade.Restart(load, node, build);
            await Task.WhenAll(transfers.WaitForTransferThrough(0), transfers.WaitForTransferThrough(1));
        }

        await MixedRingWatches.SeeWrite(_cluster[0], through: _cluster[2], "watched/");
        await transfers.WaitForProgress(transfers: 0, audits: 1);
        await transfers.StopAndCheck();
        await _upgrade.AssertNothingLost(load);
        Assert.All(_cluster.Nodes, node => Assert.Equal((identity, "6"), (IdentityOf(node), FormatOf(node))));
        Assert.Contains(identity, await StatusByPbmOf(released, through: _cluster[2]));
    }

    /// <summary>Empty while the node's ring has none.</summary>
    private static string IdentityOf(Node node) => IdentityLine().Match(RingOf(node)).Groups[1].Value;

    private static string RingOf(Node node) => File.ReadAllText(Path.Combine(node.DataFolder, "ring"));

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
        _upgrade.Kept.Add("created");
        Assert.Equal(HttpStatusCode.PreconditionFailed, (await Create(_cluster[2], _upgrade.Kept[0])).Status);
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

    private static async Task<string> StatusByPbmOf(ReleasedBuild released, Node through) =>
        (await Pbm(released.Pbm, through, "status")).Output;

    private static async Task<(int? ExitCode, string Output)> Pbm(string program, Node node, params string[] words)
    {
        using var pbm = new ChildProcess([program, $"127.0.0.1:{node.PbmPort}", "kv", .. words]);
        await pbm.WaitForExit(Limit);
        return (pbm.ExitCode, pbm.Output);
    }

    [GeneratedRegex(@"^level \d+ identity (\w+)$", RegexOptions.Multiline)]
    private static partial Regex IdentityLine();
}
