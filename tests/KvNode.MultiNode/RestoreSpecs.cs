using System.Text.Json.Nodes;
using KvNode.Backup;
using KvNode.Lifecycle;
using KvNode.Repair.Moves;
using Microsoft.Extensions.Logging.Abstractions;

namespace KvNode.MultiNode;

/// <summary>Two nodes have backups with values that are older than the grace.</summary>
public sealed class RestoreSpecs : IAsyncLifetime
{
    private const int Keys = 20;
    private const string Steps = "To restore the whole cluster, stop all nodes";

    private static readonly string[] Settings =
        [.. Repairs.Quick, "kv.tombstones.gc-grace=1s", "kv.peers.history-interval=50ms"];

    private static readonly NodeSettings Defaults = NodeSettings.Read(ConfigLayers.Reference);
    private static readonly CopyProgress Progress = new(NullLogger.Instance, TimeProvider.System, () => false);

    private readonly TestCluster _cluster = TestCluster.Empty();

    private TestNode Node => _cluster[0];

    private TestNode Peer => _cluster[1];

    public async Task InitializeAsync()
    {
        await Found(_cluster.Add(), _cluster.Add());
        await Node.Fill(Keys);
        await StopAll();
        // One time for both, since backups that are further apart than the grace are not merged.
        var now = DateTimeOffset.UtcNow;
        foreach (var node in _cluster.Nodes)
        {
            new BackupRun(node.DataFolder, BackupOf(node), Defaults.Storage, Progress).Take(now);
            node.ClockOffset = TimeSpan.FromSeconds(5);
        }
    }

    public async Task DisposeAsync() => await _cluster.DisposeAsync();

    [Theory, Needs(Need.Time)]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_ring_that_began_empty_takes_no_backup_and_all_nodes_restored_together_keep_everything(
        bool hasIdentity)
    {
        NodeErrors.Expect(2723, 2803);
        foreach (var node in _cluster.Nodes)
        {
            node.Empty();
            var path = Path.Combine(BackupOf(node), BackupManifest.FileName);
            var manifest = JsonNode.Parse(await File.ReadAllTextAsync(path))!.AsObject();
            Assert.True(hasIdentity || manifest.Remove("ring"));
            await File.WriteAllTextAsync(path, manifest.ToJsonString());
        }

        await Found(Node, Peer);
        Assert.True((await Node.Client.Put("other", "value")).IsSuccess);
        await RepairTwice();
        await Node.Stop();

        Restore(Node);
        Assert.Contains(Steps, (await Assert.ThrowsAsync<IOException>(() => Node.Join(Peer, Settings))).Message);
        await Peer.Stop();
        await StopsWhenItHearsItsPeer();

        Restore(Node, Peer);
        await _cluster.Start(Node, Settings);
        await Node.Stop();
        await Found(Node, Peer);
        await _cluster.Nodes.AreReady();
        await RepairTwice();
        await Peer.AssertFilled(Keys);
    }

    [Fact]
    public async Task A_backup_of_the_same_ring_is_refilled_and_brings_nothing_deleted_back()
    {
        await Found(Node, Peer);
        Assert.True((await Node.Client.Delete("key0")).IsSuccess);
        await Eventually.Holds(
            async () => (await Node.Repair(), await _cluster.Held("key0")), seen => seen.Item2 is [null, null],
            "the tombstones are gone", Repairs.Patience);
        await Node.Stop();

        Restore(Node);
        await Node.Join(Peer, Settings);

        Assert.True(Node.HasLostData());
        await _cluster.Nodes.Hold(2 * (Keys - 1));
    }

    [Fact, Needs(Need.Time)]
    public async Task A_backup_of_another_ring_is_refused_before_the_ring_hears_of_a_new_member()
    {
        Peer.Empty();
        await Peer.Start([], Settings);
        Restore(Node);

        Assert.Contains(Steps, (await Assert.ThrowsAsync<IOException>(() => Node.Join(Peer, Settings))).Message);

        Assert.Single((await Peer.Ring()).Nodes);
    }

    [Fact]
    public async Task A_backup_that_has_missed_a_collected_deletion_is_not_merged_however_recent_it_is()
    {
        NodeErrors.Expect(2724);
        await Found(Node, Peer);
        await Eventually.Holds(async () => (await Peer.Client.Delete("key0")).IsSuccess, "the key is deleted");
        await StopAll();
        foreach (var node in _cluster.Nodes)
            node.ClockOffset = TimeSpan.FromSeconds(15);
        await Found(Node, Peer);
        await RepairTwice();
        await _cluster.Nodes.Hold(2 * (Keys - 1));
        await StopAll();
        Directory.Delete(BackupOf(Peer), recursive: true);
        // With the other backup's time, as if that node had been away until then.
        new BackupRun(Peer.DataFolder, BackupOf(Peer), Defaults.Storage, Progress)
            .Take(BackupManifest.Read(BackupOf(Node)).Time);

        Restore(Node, Peer);
        await Task.WhenAll(_cluster.Nodes.Select(node => _cluster.Start(node, Settings)));

        var reason = $"the backup of {Node.Address} is out of date";
        foreach (var node in _cluster.Nodes)
        {
            await Eventually.Holds(() => node.Host.Status.Reason?.Contains(reason) == true, $"it says: {reason}");
            Assert.Equal(503, (int?)(await node.Client.Get("key0", "ack=1")).Status);
        }
    }

    private static string BackupOf(TestNode node) => $"{node.DataFolder}.backup";

    private static void Restore(params TestNode[] nodes)
    {
        foreach (var node in nodes)
        {
            node.Empty();
            // The raised ceiling stays well within the drift, so that the node takes writes at once.
            var clock = Defaults.Clock with { MaxDrift = TimeSpan.Zero };
            new RestoreRun(BackupOf(node), node.DataFolder, Defaults.Storage, clock, Progress)
                .Restore(DateTimeOffset.UtcNow + node.ClockOffset);
        }
    }

    private async Task StopsWhenItHearsItsPeer()
    {
        Restore(Node);
        await _cluster.Start(Node, Settings);
        var stop = NodeStop.Of(Node.Host.System);

        await _cluster.Start(Peer, Settings);

        await Node.Host.WhenEnded.WaitAsync(Repairs.Patience);
        var never = new TaskCompletionSource<bool>().Task;
        Assert.Contains(Steps, (await Assert.ThrowsAsync<IOException>(() => stop.GuardAsync(never))).Message);
        await Node.Stop();
        Assert.Contains(Steps, (await Assert.ThrowsAsync<IOException>(() => _cluster.Start(Node, Settings))).Message);
        // Nothing was purged meanwhile.
        Node.PutBack(null, "ring");
        await Peer.Stop();
        await Node.Start([], Settings);
        await Eventually.Holds(() => Node.Host.Status.IsReady, "the node has merged its backup");
        await Node.Change(AcceptLoss.OfRestore(await Node.Ring()));
        await Node.AssertFilled(Keys);
        await Node.Stop();
    }

    private async Task Found(params TestNode[] nodes)
    {
        await Task.WhenAll(nodes.Select(node => _cluster.Start(node, Settings)));
        await nodes.AreFounded();
    }

    private async Task RepairTwice()
    {
        for (var round = 0; round < 2; round++)
        {
            await Eventually.Holds(
                Peer.Repair, outcome => outcome.Repaired == outcome.Partitions, "a complete repair", Repairs.Patience);
        }
    }

    private Task StopAll() => Task.WhenAll(_cluster.Nodes.Select(node => node.Stop()));
}
