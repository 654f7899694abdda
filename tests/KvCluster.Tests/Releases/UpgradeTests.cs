using System.Net;
using System.Text.RegularExpressions;
using KvTesting.Banking;

namespace KvCluster.Tests.Releases;

/// <summary>Nodes of a released commit and of today's in one ring.</summary>
public sealed partial class UpgradeTests : IDisposable
{
    private const string BothWays = "upgrade all nodes to 1.1.0-alpha.0.2418 first, or stop all nodes";

    private static readonly ReleasedBuild Released = new(ReleasedBuild.Latest);

    private readonly Cluster _cluster = new(new RingOptions { Nodes = 3, Copies = null });
    private readonly RollingUpgrade _upgrade;

    public UpgradeTests() => _upgrade = new RollingUpgrade(_cluster);

    [Fact, Needs(Need.Releases)]
    public async Task A_ring_that_has_had_only_plain_requests_is_upgraded_and_rolled_back_under_load()
    {
        await using var load = await _upgrade.StartUnderLoad(Released);
        var identity = await AllHaveLevel(3);
        using RawClient first = new(_cluster[0].Url), last = new(_cluster[2].Url);

        await _upgrade.Restart(load, 0, KvNodeBinary.Path);
        await using var counter = new CounterLoad([first, last], clients: 2);
        await RestartEach(load, KvNodeBinary.Path, [1, 2], () => counter.WaitForProgress(5));
        await RestartEach(load, Released.Node, [0, 1, 2], () => counter.WaitForProgress(5));

        await counter.StopAndCheck();
        await _upgrade.AssertNothingLost(load);
        Assert.Equal(identity, await AllHaveLevel(3));
        Assert.All(_cluster.Nodes, node => Assert.Equal("5", FormatOf(node)));
    }

    [Fact, Needs(Need.Releases), InGate]
    public Task A_ring_with_transactions_is_upgraded_under_load_and_its_first_node_goes_back() =>
        WithTransfers(async restart =>
        {
            await restart(KvNodeBinary.Path, [0, 1, 2]);
            await restart(Released.Node, [0]);
            await SeeWrite(watched: _cluster[0], through: _cluster[2]);
        });

    [Fact, Needs(Need.Releases)]
    public Task A_ring_that_allows_vetoes_is_upgraded_and_rolled_back_under_load() => WithTransfers(async restart =>
    {
        await restart(KvNodeBinary.Path, [0]);
        await restart(Released.Node, [0]);
        await AllHaveLevel(5);

        await restart(KvNodeBinary.Path, [0, 1, 2]);
        await restart(Released.Node, [2, 1, 0]);
    });

    [Fact, Needs(Need.Releases)]
    public async Task A_node_does_not_start_among_members_that_are_too_old_and_can_go_back()
    {
        var old = new ReleasedBuild(ReleasedBuild.TooOld);
        await using var load = await _upgrade.StartUnderLoad(old);
        var identity = await AllHaveLevel(1);
        await load.Stop();
        var node = _cluster[0];
        await node.Stop();
        NodeErrors.Expect(7);

        node.Binary = KvNodeBinary.Path;
        _cluster.Launch(node);
        await node.Process.WaitForExit(Eventually.Patience);

        Assert.Equal(1, node.Process.ExitCode);
        Assert.Matches($"the member ({_cluster[1].Address}|{_cluster[2].Address}) .*{BothWays}", node.Process.Output);
        node.Binary = old.Node;
        await _cluster.Restart(node);
        Assert.Equal(identity, await AllHaveLevel(1));
    }

    [Fact, Needs(Need.Releases)]
    public async Task A_running_node_takes_a_member_that_is_too_old_for_down_and_stays_ready()
    {
        var old = new ReleasedBuild(ReleasedBuild.TooOld);
        await old.Make();
        await _cluster.StartStopped();
        await AllHaveLevel(3);
        await _cluster[2].Stop();

        _cluster[2].Binary = old.Node;
        _cluster.Launch(_cluster[2]);

        await Eventually.Holds(
            () => Regex.IsMatch(_cluster[0].Process.Output, $"{_cluster[2].Address} cannot take part .*{BothWays}"),
            "the old node is reported");
        await _cluster[0].WaitUntilReady();
        using var client = new RawClient(_cluster[0].Url);
        Assert.Equal(HttpStatusCode.Created, (await client.Put("k", "v")).Status);
        Assert.Equal(HttpStatusCode.GatewayTimeout, (await client.Put("k", "v", "ack=3&from=3")).Status);
    }

    [Theory, Needs(Need.Releases)]
    [InlineData(ReleasedBuild.TooOld, false)]
    [InlineData(ReleasedBuild.Latest, true)]
    public async Task An_emptied_member_that_names_no_peer_never_goes_on_as_a_ring_of_one(string commit, bool rejoins)
    {
        await using var load = await _upgrade.StartUnderLoad(new ReleasedBuild(commit));
        var identity = await AllHaveLevel(commit == ReleasedBuild.Latest ? 3 : 1);
        await load.Stop();
        var node = _cluster[0];
        await node.Stop();
        Directory.Delete(node.DataFolder, recursive: true);

        node.Binary = KvNodeBinary.Path;
        node.Launch(peers: "");

        if (rejoins)
        {
            await node.WaitUntilReady();
            await Eventually.Holds(() => RingOf(node).Contains(identity), "it has rejoined its ring");
            return;
        }

        using var client = new RawClient(node.Url);
        var answer = await Eventually.Holds(
            () => client.Get("k"), one => one.Body.Contains("is a member of the ring of"), "it says why it refuses",
            Eventually.Patience);
        Assert.Equal(HttpStatusCode.ServiceUnavailable, answer.Status);
    }

    public void Dispose() => _cluster.Dispose();

    private async Task WithTransfers(Func<Func<string, int[], Task>, Task> steps)
    {
        await using var load = await _upgrade.StartUnderLoad(Released);
        using RawClient first = new(_cluster[0].Url), last = new(_cluster[2].Url);
        var bank = new Bank("bank/", Accounts: 8);
        await Eventually.Holds(
            () => first.Transact(new { op = "put", key = "first", text = "v" }), answer => answer.IsSuccess,
            "the first transaction is served", Eventually.Patience);
        await bank.Open(first);
        var identity = await AllHaveLevel(5);
        await using var transfers = new BankLoad(bank, [first, last], clients: 2, auditors: 1);

        await steps((build, nodes) => RestartEach(
            load, build, nodes,
            () => Task.WhenAll(transfers.WaitForTransferThrough(0), transfers.WaitForTransferThrough(1))));

        await transfers.WaitForProgress(transfers: 0, audits: 1);
        await transfers.StopAndCheck();
        await _upgrade.AssertNothingLost(load);
        Assert.Equal(identity, await AllHaveLevel(5));
        Assert.All(_cluster.Nodes, node => Assert.Equal("6", FormatOf(node)));
    }

    private async Task RestartEach(LoadDriver load, string build, int[] nodes, Func<Task> waitForProgress)
    {
        foreach (var node in nodes)
        {
            await _upgrade.Restart(load, node, build);
            await waitForProgress();
        }
    }

    /// <returns>The ring's identity.</returns>
    private async Task<string> AllHaveLevel(int level)
    {
        var headers = await Eventually.Holds(
            () => Task.FromResult(_cluster.Nodes.Select(node => Header().Match(RingOf(node))).ToList()),
            all => all.TrueForAll(header => header.Groups[1].Value == $"{level}"),
            $"every node has saved level {level}", Eventually.Patience);
        return Assert.Single(headers.Select(header => header.Groups[2].Value).Distinct());
    }

    private static async Task SeeWrite(Node watched, Node through)
    {
        using var watcher = new Watcher("watched/");
        using var writer = new RawClient(through.Url);
        await watcher.Connect(watched.Url);
        Assert.Equal("", await watcher.Synced());

        Assert.True((await writer.Put("watched/a", "1")).IsSuccess);

        await watcher.Reaches("watched/a=1");
    }

    private static string RingOf(Node node) => File.ReadAllText(Path.Combine(node.DataFolder, "ring"));

    private static string FormatOf(Node node) => File.ReadAllText(Path.Combine(node.DataFolder, "format"));

    [GeneratedRegex(@"^level (\d+) identity (\w+)$", RegexOptions.Multiline)]
    private static partial Regex Header();
}
