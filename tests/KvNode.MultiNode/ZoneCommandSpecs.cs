namespace KvNode.MultiNode;

/// <summary>An operator gives zones to a running ring.</summary>
public sealed class ZoneCommandSpecs : IAsyncLifetime
{
    private const int Keys = 50;

    private readonly Pbm _pbm = new();
    private readonly MetricsClient _metrics = new();
    private readonly TestCluster _cluster = TestCluster.Empty();

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync()
    {
        await _cluster.DisposeAsync();
        _pbm.Dispose();
        _metrics.Dispose();
    }

    [Fact]
    public async Task Zones_are_applied_only_if_all_are_known_and_plausible_or_by_force()
    {
        TestNode[] nodes = [_cluster.Add(), _cluster.Add(), _cluster.Add(), _cluster.Add()];
        var last = nodes[^1];
        await Task.WhenAll(nodes.Select(node => Start(node, node == last ? "off" : "east")));
        await nodes.AreFounded();
        await nodes[0].Fill(Keys);
        await _pbm.Says("zones --apply", $"no zone is known for {last.Address}");
        await last.Stop();
        await _pbm.Says("zones --apply --force", $"no answer from {last.Address}");
        await Start(last, "eats");

        await _pbm.Says("plan --zones", "may be mistyped: eats");
        await _pbm.Says("zones --apply", "add --force");
        await Shows("kv_zone_differs", 1);
        await _pbm.Says("zones --apply --force", "Follow the move");
        await _pbm.Run("moves --wait", 0, "No move");

        await _pbm.Says("zones --apply", "No change");
        await _pbm.Says("owners key1", "eats");
        await _pbm.Run("plan --join 127.0.0.1:1", 1, "--join-zone");
        await _pbm.Says("plan --join 127.0.0.1:1 --join-zone eats", "To copy");
        await _pbm.Says("plan --join 127.0.0.1:1 --join-zone west", "add --zones");
        await _pbm.Run("can-stop --zone west --wait", 1, "east, eats");
        await _pbm.Run("can-stop --zone east --wait", 1, "2 of the 3 copies");
        await _pbm.Run("can-stop --zone EATS --wait", 0, $"without {last.Address}");
        await _pbm.Run($"can-stop {last.Address} --zone eats", 2, "not both");
        await _pbm.Run("can-stop --zone a_b", 2, "is not a zone");
        await _pbm.Run("zones --force", 2, "--force needs --apply");

        await last.Stop();
        await nodes[0].AssertFilled(Keys);
        await Shows("kv_zone_differs", 0);
        await Shows("kv_zone_members_up{ring_zone=\"east\"}", 3);
        await Shows("kv_zone_members_up{ring_zone=\"eats\"}", 0);
        await Shows("kv_zone_members{ring_zone=\"eats\"}", 1);
    }

    private Task Start(TestNode node, string zone) => _cluster.Start(
        node,
        [
            .. Repairs.Quick, "kv.replication.default-from=3", $"kv.node.zone={zone}",
            .. node == _cluster[0] ? _pbm.Settings : [],
        ]);

    private Task Shows(string series, int value) => Eventually.Holds(
        async () => (int)(await _metrics.Read(_cluster[0])).Samples[series], seen => seen == value,
        $"{series} is {value}", Repairs.Patience);
}
