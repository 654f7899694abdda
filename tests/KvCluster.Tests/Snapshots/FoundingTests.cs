using static KvCluster.Tests.Snapshots.WrittenSnapshot;

namespace KvCluster.Tests.Snapshots;

/// <summary>Rings whose founders start with <c>--restore</c> and a snapshot.</summary>
public sealed class FoundingTests
{
    private const string Loaded = "Loaded this node's share";
    private const string Merged = "merged the backups";
    private const string Copied = "kv_repair_copied_entries_total";

    private static readonly RingOptions Usual = new() { JoinsCluster = false };

    [Fact]
    public async Task Most_founders_serve_a_late_one_is_approved_and_an_emptied_one_needs_no_snapshot()
    {
        using var snapshot = new WrittenSnapshot(500);
        using var ring = new Cluster(Usual with { Nodes = 3 });
        await ring.StartOnly([0, 1], snapshot.Options);
        await Change(ring[0], snapshot);

        await ring.StartOnly([2], snapshot.Options);
        await ring[2].Says(Merged);
        Assert.Contains(Loaded, ring[2].Process.Output);
        await ring[2].Lists(snapshot.Entries);

        await ring[1].LoseDisk();
        Directory.Delete(snapshot.PathOf(""), recursive: true);
        await ring.StartOnly([1], [.. snapshot.Options, "--id", "newest"]);
        Assert.Contains("exists already, and gives this node its data", ring[1].Process.Output);
        await ring[1].Lists(snapshot.Entries);
    }

    [Fact, Needs(Need.Time)]
    public async Task Five_founders_load_their_shares_of_an_old_snapshot_and_copy_nothing()
    {
        var now = DateTimeOffset.FromUnixTimeSeconds(TimeProvider.System.GetUtcNow().ToUnixTimeSeconds());
        using var snapshot = new WrittenSnapshot(
            1000, age: TimeSpan.FromDays(30), expiries: new() { [8] = now.AddHours(-1), [9] = now.AddHours(1) });
        using var ring = new Cluster(Usual);

        await ring.StartStopped(snapshot.Options);
        await ring[0].Pbm("moves", "--wait");
        await ring[0].Pbm("repair");

        snapshot.Entries.Remove(KeyOf(8));
        await ring[4].Lists(snapshot.Entries);
        Assert.Equal(3 * 999, ring.Nodes.Sum(node => NumberAfter("; entries: ", node)));
        Assert.Equal(0, (await Task.WhenAll(ring.Nodes.Select(node => node.Metric(Copied)))).Sum());
        using var client = new RawClient(ring[0].Url);
        Assert.Equal(now.AddHours(1).ToUnixTimeMilliseconds(), (long?)(await client.List(KeyOf(9)))[0]["expiresAt"]);
        var loaded = await ring[0].Serves(http => http.Get(KeyOf(3)));
        Assert.True(loaded.Version > snapshot.Highest);
        Assert.Equal(201, (int?)(await ring[1].Serves(http => http.PutIf(loaded.IfMatch, KeyOf(3), "new"))).Status);
        Assert.Equal(412, (int?)(await ring[2].Serves(http => http.PutIf(loaded.IfMatch, KeyOf(3), "old"))).Status);
    }

    [Fact, Needs(Need.Time)]
    public async Task The_save_of_one_node_founds_a_ring_with_zones_and_a_founder_that_has_loaded_nothing()
    {
        using var source = await Cluster.Start(1);
        using var commands = new Commands(source[0].Url);
        var entries = Enumerable.Range(0, 300).ToDictionary(KeyOf, number => $"{number}");
        commands.Write("in.jsonl", string.Join('\n', entries.Select(
            entry => new JsonObject { ["key"] = entry.Key, ["value"] = entry.Value }.ToJsonString())));
        await commands.Succeed("import in.jsonl --timeout 1m");
        await commands.Succeed("snapshot save place --timeout 1m");
        await source[0].Kill();
        using var ring = new Cluster(Usual with { Nodes = 4, Zones = ["a", "b", "c"] });

        ring.Launch(ring[3]);
        await ring.StartStopped("--restore", Path.Combine(commands.Folder, "place"), "--id", "newest");
        await ring[3].Says(Merged);
        await ring[0].Pbm("moves", "--wait");

        await ring[3].Lists(entries);
        Assert.Equal(3, (await ring.ReplicasOf(KeyOf(0))).Select(node => node.Zone).Distinct().Count());
    }

    [Fact, Needs(Need.Time)]
    public async Task A_member_that_loads_while_its_peers_are_down_brings_no_deleted_key_back()
    {
        using var snapshot = new WrittenSnapshot(300, age: TimeSpan.FromDays(30));
        using var ring = new Cluster(Usual with { Nodes = 3, Settings = ["kv.tombstones.gc-grace=2s"] });
        await ring.StartStopped(snapshot.Options);
        await Change(ring[0], snapshot);
        await Eventually.Holds(
            async () =>
            {
                await ring[0].Pbm("repair");
                return await Task.WhenAll(ring.Nodes.Select(node => node.Metric("kv_repair_purged_rows_total")));
            },
            purged => purged.Min() > 0, "all nodes collect the tombstone", Eventually.Patience);
        // Its entries have a higher version than anything in the ring.
        using var later = new WrittenSnapshot(300, "stale");

        await Task.WhenAll(ring[0].Kill(), ring[1].Kill(), ring[2].LoseDisk());
        ring.Launch(ring[2], later.Options);
        await ring[2].Says("Ready at");
        using var client = new RawClient(ring[2].Url);
        Assert.Equal(503, (int?)(await client.Get(KeyOf(1), "ack=1")).Status);
        await ring.StartOnly([0, 1], snapshot.Options);

        await ring[2].Says("Restarting without the loaded entries");
        await ring[2].Says("refill complete");
        await ring[0].Pbm("repair");
        await ring[2].Lists(snapshot.Entries);
    }

    [Fact, Needs(Need.Time)]
    public async Task Founders_with_different_snapshots_say_so_and_the_odd_one_can_be_refilled()
    {
        NodeErrors.Expect(2726);
        using var snapshot = new WrittenSnapshot(300);
        using var other = new WrittenSnapshot(400, "other");
        using var ring = new Cluster(Usual with { Nodes = 3 });
        ring.Launch(ring[0], snapshot.Options);
        ring.Launch(ring[2], other.Options);

        foreach (var node in (Node[])[ring[0], ring[2]])
        {
            await node.Says($"the snapshot {other.Id} on {ring[2].Address}");
            await node.Says("Ready at");
            using var client = new RawClient(node.Url);
            Assert.Equal(503, (int?)(await client.Get(KeyOf(0), "ack=1")).Status);
        }

        await ring[2].LoseDisk();
        await ring.StartStopped(snapshot.Options);
        await ring[2].Lists(snapshot.Entries);
    }

    [Fact, Needs(Need.Time)]
    public async Task A_late_founder_with_another_snapshot_serves_nothing_and_the_others_go_on()
    {
        NodeErrors.Expect(2726);
        using var snapshot = new WrittenSnapshot(300);
        using var other = new WrittenSnapshot(400, "other");
        using var ring = new Cluster(Usual with { Nodes = 3 });
        await ring.StartOnly([0, 1], snapshot.Options);
        await ring[0].Serves(http => http.Put(KeyOf(0), "new"));

        ring.Launch(ring[2], other.Options);
        await ring[2].Says($"Stop {ring[2].Address}, move");
        foreach (var node in (Node[])[ring[0], ring[1]])
        {
            await Eventually.Holds(
                () => node.Pbm("moves"), moves => moves.Output.Contains(other.Id), "the merge waits for the third",
                Eventually.Patience);
            Assert.Equal("new", (await node.Serves(http => http.Get(KeyOf(0)))).Body);
        }

        await ring[2].Says("Ready at");
        using var client = new RawClient(ring[2].Url);
        Assert.Equal(503, (int?)(await client.Get(KeyOf(0), "ack=1")).Status);
    }

    [Fact, Needs(Need.Time)]
    public async Task A_ring_that_runs_without_a_founder_goes_on_when_that_founder_brings_a_snapshot()
    {
        NodeErrors.Expect(2726);
        using var ring = new Cluster(Usual with { Nodes = 3 });
        await ring.StartOnly([0, 1], []);
        await ring[0].Serves(http => http.Put(KeyOf(0), "own"));
        using var snapshot = new WrittenSnapshot(300);

        ring.Launch(ring[2], snapshot.Options);
        await ring[2].Says("which most founders must load");

        Assert.Equal("own", (await ring[0].Serves(http => http.Get(KeyOf(0)))).Body);
        Assert.Equal(404, (int?)(await ring[1].Serves(http => http.Get(KeyOf(1)))).Status);
    }

    [Fact, Needs(Need.Time)]
    public async Task A_running_ring_takes_in_no_node_with_a_snapshot()
    {
        NodeErrors.Expect(7);
        using var running = await Cluster.Start(1);
        using var snapshot = new WrittenSnapshot(10);
        using var folder = new TestFolder();
        using var node = new Node("loaded", folder.Path);

        node.Launch($"{node.Address},{running.Peers}", snapshot.Options);
        await node.Fails("belongs to a running ring");
        node.Launch(node.Address, snapshot.Options);
        await node.WaitUntilReady();
        await node.Stop();
        node.Launch("", "--join", running.Peers);
        await node.Fails("was loaded from a snapshot");

        await running[0].Lists([]);
    }

    [Fact, Needs(Need.Time)]
    public async Task An_emptied_member_of_a_secured_ring_finds_that_ring_before_it_loads()
    {
        using var snapshot = new WrittenSnapshot(10);
        using var ring = new Cluster(Usual with { Nodes = 2, IsSecure = true });
        await ring.StartStopped(snapshot.Options);
        await ring[0].Says(Merged);

        await ring[1].LoseDisk();
        await ring.StartStopped(snapshot.Options);

        Assert.Contains("exists already", ring[1].Process.Output);
        await ring[1].Says("refill complete");
    }

    [Fact, Needs(Need.Time)]
    public async Task A_local_ring_starts_from_a_snapshot()
    {
        using var snapshot = new WrittenSnapshot(300);
        using var folder = new TestFolder();
        var port = FreePorts.NextTen();
        using var local = new ChildProcess(
        [
            KvNodeBinary.Path, "local", "--nodes", "2", "--data", folder.Path, "--http-port", $"{port}",
            "--remote-port", $"{port + 3}", "--pbm-port", $"{port + 6}", .. BusyMachine.Arguments,
            .. snapshot.Options, "--id", snapshot.Id,
        ]);
        using var client = new RawClient(new Uri($"http://127.0.0.1:{port + 1}"));

        Assert.Equal(300, (await client.List("k")).Count);
        await Eventually.Holds(() => local.Output.Contains("Ctrl+C stops all"), "the welcome", Eventually.Patience);
    }

    [Fact, Needs(Need.Time)]
    public async Task An_emptied_node_with_the_backup_of_a_peer_fetches_only_what_has_changed()
    {
        using var snapshot = new WrittenSnapshot(2000);
        using var ring = new Cluster(Usual with { Nodes = 3 });
        using var folder = new TestFolder();
        var backup = Path.Combine(folder.Path, "backup");
        await ring.StartStopped(snapshot.Options);
        await ring[0].Pbm("moves", "--wait");

        await ring[2].LoseDisk();
        await ring[0].Pbm("backup", "--to", backup);
        await Change(ring[0], snapshot);
        await ring.StartOnly([2], ["--restore", backup, "--join", ring[0].Address]);

        await ring[2].Says("refill complete");
        Assert.InRange(await ring[2].Metric(Copied), 0, 2);
        await ring[2].Lists(snapshot.Entries);
        await ring[0].Kill();
        await ring[1].Kill();
        Assert.Equal("saved", (await ring[2].Serves(http => http.Get(KeyOf(7), "ack=1"))).Body);
        Assert.Equal("changed", (await ring[2].Serves(http => http.Get(KeyOf(0), "ack=1"))).Body);
        Assert.Equal(404, (int?)(await ring[2].Serves(http => http.Get(KeyOf(1), "ack=1"))).Status);
    }

    /// <summary>Overwrites the first key, and deletes the second.</summary>
    private static async Task Change(Node node, WrittenSnapshot snapshot)
    {
        var written = await node.Serves(http => http.Put(KeyOf(0), "changed"));
        Assert.True(written.Version > snapshot.Highest, $"{written}");
        Assert.True((await node.Serves(http => http.Delete(KeyOf(1)))).IsSuccess);
        snapshot.Entries[KeyOf(0)] = "changed";
        snapshot.Entries.Remove(KeyOf(1));
    }

    private static int NumberAfter(string text, Node node) =>
        int.Parse(node.Process.Output.Split(text)[1].Split(',')[0], System.Globalization.CultureInfo.InvariantCulture);
}
