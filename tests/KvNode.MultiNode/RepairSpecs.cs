using KvNode.Repair.Rounds;

namespace KvNode.MultiNode;

/// <summary>Three replicas become equal without a read or a hint, and forget what was deleted.</summary>
public sealed class RepairSpecs : IAsyncLifetime
{
    private const int Keys = 40;
    private const string All = "ack=3&from=3";

    private static readonly string[] Eager =
    [
        .. Repairs.Quick, "kv.repair.interval=100ms", "kv.cluster.look-interval=50ms", "kv.tombstones.gc-grace=1s",
    ];

    /// <summary>Random, so that it fills most of the largest file even if that is compressed.</summary>
    private static readonly string LargeValue = new Random(1).GetString("abcdefghijklmnopqrstuvwxyz", 100_000);

    private readonly TestCluster _cluster = TestCluster.Empty();

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync() => await _cluster.DisposeAsync();

    [Fact]
    public async Task A_round_copies_in_all_directions_and_the_next_finds_nothing()
    {
        await Start(Repairs.Quick);
        await _cluster[0].Fill(Keys, "ack=1&from=1");
        await _cluster.Nodes.Hold(Keys);

        Assert.Equal(new RepairOutcome(256, 256, 2 * Keys, null), await _cluster[1].Repair());

        Assert.Equal(new RepairOutcome(256, 256, 0, null), await _cluster[2].Repair());
        await _cluster.Nodes.Hold(3 * Keys);
    }

    [Fact]
    public async Task Tombstones_wait_for_an_absent_node_and_its_old_folder_brings_nothing_back_once_they_are_gone()
    {
        await Start(Eager);
        var (node, old) = (_cluster[2], _cluster[2].DataFolder + ".old");
        await _cluster[0].Fill(Keys, All);
        await node.Stop();
        Directory.Move(node.DataFolder, old);
        Assert.True((await _cluster[0].Client.Delete($"key{Keys - 1}")).IsSuccess);
        Assert.Equal(0, (await _cluster[0].Repair()).Repaired);
        await node.Join(_cluster[0], Eager);
        await _cluster.Nodes.Hold(3 * (Keys - 1));
        await node.Stop();
        Directory.Delete(node.DataFolder, recursive: true);
        Directory.Move(old, node.DataFolder);
        File.Delete(Path.Combine(node.DataFolder, "ring"));

        await node.Join(_cluster[0], Eager);

        await _cluster.Nodes.Hold(3 * (Keys - 1));
        Assert.All(await _cluster.Held($"key{Keys - 1}"), Assert.Null);
        await node.AssertFilled(Keys - 1);
    }

    [Fact, Needs(Need.Time)]
    public async Task An_emptied_node_and_a_stale_one_are_no_quorum_until_the_third_has_refilled_it()
    {
        await Start(Repairs.Quick);
        var (emptied, holder, stale) = (_cluster[0], _cluster[1], _cluster[2]);
        await stale.Stop();
        await holder.Fill(Keys);
        await Task.WhenAll(emptied.Stop(), holder.Stop());
        Directory.Delete(emptied.DataFolder, recursive: true);
        await _cluster.Start(stale, Repairs.Quick);
        await _cluster.Start(emptied, Repairs.Quick);

        Assert.Contains("is being refilled", (await stale.Client.Get("key1")).Body);

        await _cluster.Start(holder, Repairs.Quick);
        await new[] { emptied }.Hold(Keys);
        await Eventually.Holds(
            () => stale.Client.Get("key1", All), answer => answer.Body == "1", "it counts again", Repairs.Patience);
    }

    [Fact, Needs(Need.Time)]
    public async Task Rows_that_were_lost_to_damage_are_refilled()
    {
        NodeErrors.Expect(2406, 2431, 2442, 2443);
        await Start(Repairs.Quick);
        var node = _cluster[2];
        await node.Fill(Keys, All);
        Assert.True((await node.Client.Put("large", LargeValue, All)).IsSuccess);
        await StopAndDamage(node);

        await _cluster.Start(node, Repairs.Quick);

        Assert.True((await node.Ring()).Find(node.Address)!.HasLostData);
        await _cluster.Nodes.Hold(3 * (Keys + 1));
        Assert.All(await _cluster.Held("large"), entry => Assert.Equal(100_000, entry!.Value.Length));
    }

    [Fact]
    public async Task Without_another_copy_a_damaged_key_fails_until_its_loss_is_accepted()
    {
        NodeErrors.Expect(2406, 2431, 2442, 2443);
        using var pbm = new Support.Pbm();
        var node = _cluster.Add();
        // The default limit could leave the value in the journal alone.
        await _cluster.Start(node, "kv.shutdown.flush-timeout=1m");
        await node.Fill(10);
        // It sorts first, and so shares no block with the other keys.
        Assert.True((await node.Client.Put("big", LargeValue)).IsSuccess);
        await StopAndDamage(node);
        await _cluster.Start(node, pbm.Settings);
        Assert.Equal(504, (int?)(await node.Client.Get("big")).Status);
        await pbm.Run("status", 0, "has damaged entries");
        await pbm.Run("accept-loss", 1, "add --force");

        await pbm.Run("accept-loss --force", 0, "The loss is accepted");

        Assert.Equal(404, (int?)(await node.Client.Get("big")).Status);
        await node.AssertFilled(10);
        await pbm.Run("accept-loss", 1, "no loss to accept");
    }

    private static async Task StopAndDamage(TestNode node)
    {
        await node.Stop();
        var rows = new DirectoryInfo(Path.Combine(node.DataFolder, "state")).GetFiles()
            .Where(file => file.Extension is ".sst" or ".blob").MaxBy(file => file.Length)!;
        var bytes = await File.ReadAllBytesAsync(rows.FullName);
        bytes[bytes.Length / 2] ^= 1;
        await File.WriteAllBytesAsync(rows.FullName, bytes);
    }

    private async Task Start(string[] settings)
    {
        TestNode[] nodes = [_cluster.Add(), _cluster.Add(), _cluster.Add()];
        await Task.WhenAll(nodes.Select(node => _cluster.Start(node, settings)));
        await nodes.AreFounded();
    }
}
