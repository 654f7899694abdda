namespace KvNode.MultiNode;

/// <summary>The largest values that clients may send, or could send once, pass between the nodes.</summary>
public sealed class ValueSizeSpecs
{
    private const string Lowered = "kv.http.max-value-size=1KiB";

    private static readonly string Large = new('v', 900_000);

    [Fact]
    public async Task A_lowered_limit_refuses_new_values_while_stored_ones_are_read_moved_and_scanned()
    {
        await using var cluster = TestCluster.Empty();
        var (first, second) = (cluster.Add(), cluster.Add());
        await first.Start([], Repairs.Quick);
        Assert.True((await first.Client.Put("k", Large)).IsSuccess);
        await first.Stop();
        await first.Start([], [.. Repairs.Quick, Lowered, "kv.range.chunk-size=1KiB"]);

        await second.Join(first, Lowered, "kv.range.chunk-size=1KiB");

        await Repairs.AreTheRing(first, second);
        await cluster.Nodes.Hold(2);
        Assert.Equal(Large, (await second.Client.Get("k", "ack=2&from=2")).Body);
        using var ranges = new RangeClient(second.Host.HttpPort);
        Assert.Equal([("k", Large)], await ranges.Read("start=k&cluster=1"));
        Assert.Equal(413, (int?)(await second.Client.Put("other", Large)).Status);
    }

    [Theory, Needs(Need.Time)]
    [InlineData("on")]
    [InlineData("off")]
    public async Task A_node_with_a_lower_limit_gets_larger_values_by_writes_and_by_hints_or_repairs(string hints)
    {
        await using var cluster = TestCluster.Empty();
        var (first, second) = (cluster.Add(), cluster.Add());
        string[] usual = [.. Repairs.Quick, $"kv.hints.enabled={hints}", "kv.repair.interval=off"];
        await Task.WhenAll(cluster.Start(first, usual), cluster.Start(second, [.. usual, Lowered]));
        await Eventually.Holds(
            () => first.Client.Put("written", Large, "ack=2&from=2"), put => put.IsSuccess, "both have it",
            Repairs.Patience);
        await second.Stop();
        Assert.True((await first.Client.Put("missed", Large, "ack=1&from=2")).IsSuccess);
        await first.Stop();

        await Task.WhenAll(cluster.Start(first, [.. usual, Lowered]), cluster.Start(second, [.. usual, Lowered]));

        if (hints == "off")
            await Eventually.Holds(first.Repair, outcome => outcome.Fault is null, "a repair ends", Repairs.Patience);
        await new[] { second }.Hold(2);
        if (hints == "on")
        {
            using var metrics = new MetricsClient();
            await Eventually.Holds(
                () => metrics.Read(first), all => all.Samples["kv_hints_delivered_total"] >= 1,
                "the hint is delivered", Repairs.Patience);
        }
    }

    [Fact, Needs(Need.Time)]
    public async Task A_value_as_large_as_a_raised_limit_reaches_all_three_nodes_and_is_read_from_them()
    {
        var value = new string('v', 5 * 1024 * 1024);
        // While a large value is on its way, nothing else is heard from its sender.
        await using var cluster = await TestCluster.Start(
            3, "kv.http.max-value-size=5MiB", "kv.peers.silent-after=20s", "kv.http.max-timeout=30s");

        await Eventually.Holds(
            () => cluster[0].Client.Put("k", value, "ack=3&from=3"), answer => answer.IsSuccess,
            "all three have it", Repairs.Patience);
        await Eventually.Holds(
            async () => (await cluster[1].Client.Get("k", "ack=3&from=3")).Body == value,
            isSame => isSame, "it is read from all three", Repairs.Patience);
    }
}
