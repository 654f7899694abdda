using KvNode.Backup;
using Microsoft.Extensions.Logging.Abstractions;

namespace KvNode.MultiNode;

/// <summary>Rings with three copies that are founded with zones.</summary>
[Needs(Need.Time)]
public sealed class ZonedRingSpecs : IAsyncLifetime
{
    private const int Keys = 60;

    private readonly TestCluster _cluster = TestCluster.Empty();
    private readonly Dictionary<TestNode, string> _zones = [];

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync() => await _cluster.DisposeAsync();

    [Fact]
    public async Task A_zone_that_returns_with_empty_folders_answers_nothing_alone_and_is_refilled()
    {
        var nodes = await Found("x", "x", "y", "y", "z");
        await Task.WhenAll(nodes.Select(node => node.Stop()));
        Array.ForEach(nodes[..2], node => node.Empty());

        await Start(nodes[..2]);
        var alone = await nodes[0].Client.Get(_cluster.KeyOn(nodes[..2]));
        await Start(nodes[2..]);

        Assert.Equal(503, (int?)alone.Status);
        Assert.Contains("has a new data folder", alone.Body);
        await AreInTheirZones();
        await nodes[..2].Hold(Keys);
        await nodes[0].AssertFilled(Keys);
    }

    [Fact]
    public async Task A_ring_restored_on_its_addresses_misses_no_key_and_gets_its_zones_back()
    {
        var nodes = await Found("x", "x", "y", "y", "z");
        await Task.WhenAll(nodes.Select(node => node.Stop()));
        Array.ForEach(nodes, BackUpAndRestore);

        await Start(nodes[..^1]);
        Assert.Contains("is being restored", (await nodes[0].Client.Get("key1")).Body);
        await Start(nodes[^1..]);

        var moved = AreInTheirZones();
        for (var read = 0; !moved.IsCompleted; read++)
            Assert.NotEqual(404, (int?)(await nodes[0].Client.Get($"key{read % Keys}")).Status);
        await moved;
        await nodes.Hold(3 * Keys);
        await nodes[0].AssertFilled(Keys, "ack=1&from=1");
    }

    [Fact]
    public async Task A_node_joins_a_known_zone_by_itself_and_a_new_one_when_that_is_applied()
    {
        var founders = await Found("x", "v", "w");
        var first = founders[0];
        var (known, other) = (Add("x"), Add("y"));

        await Task.WhenAll(known.Join(first, SettingsOf(known)), other.Join(first, SettingsOf(other)));

        await Repairs.AreTheRing([.. founders, known]);
        Assert.Contains("pbm kv zones --apply", other.Host.Status.Reason);
        await _cluster.Nodes.Agree("all know both nodes", ring => ring.Nodes.Length == 5);
        await first.Change(new ApplyZones(_zones.ToDictionary(one => one.Key.Address, one => one.Value)));
        await AreInTheirZones();
        await _cluster.Nodes.Hold(3 * Keys);
    }

    [Fact]
    public async Task One_node_grows_into_three_zones_by_itself()
    {
        var first = (await Found("x"))[0];
        TestNode[] joiners = [Add("y"), Add("z")];

        await Task.WhenAll(joiners.Select(node => node.Join(first, SettingsOf(node))));

        await AreInTheirZones();
        await _cluster.Nodes.Hold(3 * Keys);
    }

    private static void BackUpAndRestore(TestNode node)
    {
        var settings = NodeSettings.Read(ConfigLayers.Reference);
        var backup = $"{node.DataFolder}.backup";
        var progress = new CopyProgress(NullLogger.Instance, TimeProvider.System, () => false);
        new BackupRun(node.DataFolder, backup, settings.Storage, progress).Take(DateTimeOffset.UtcNow);
        node.Empty();
        new RestoreRun(backup, node.DataFolder, settings.Storage, settings.Clock, progress)
            .Restore(DateTimeOffset.UtcNow);
    }

    private async Task<TestNode[]> Found(params string[] zones)
    {
        var nodes = Array.ConvertAll(zones, Add);
        await Start(nodes);
        await AreInTheirZones();
        await nodes.HaveMet();
        await nodes[0].Fill(Keys, $"ack={Math.Min(3, nodes.Length)}");
        return nodes;
    }

    private TestNode Add(string zone)
    {
        var node = _cluster.Add();
        _zones[node] = zone;
        return node;
    }

    private string[] SettingsOf(TestNode node) =>
        [.. Repairs.Quick, "kv.replication.default-from=3", $"kv.node.zone={_zones[node]}"];

    private Task Start(TestNode[] nodes) => Task.WhenAll(nodes.Select(node => _cluster.Start(node, SettingsOf(node))));

    private async Task AreInTheirZones() => await Eventually.Holds(
        () => Task.FromResult(_cluster.Nodes.Select(node => (node, node.Host.Replication))),
        all => all.All(one => one.node.Host.Status.IsReady && one.Replication.Ring is { IsMoving: false } ring
            && ring.ZoneOf(one.Replication.Peers.Self.Member) == _zones[one.node]),
        "every node serves in its zone", Repairs.Patience);
}
