using KvNode.Backup;
using KvNode.Restore;
using Microsoft.Extensions.Logging.Abstractions;

namespace KvNode.MultiNode;

/// <summary>Five nodes with three copies were backed up and are gone. Their successors have other addresses.</summary>
public sealed class RingRestoreSpecs(RingRestoreSpecs.LostRing lost)
    : IClassFixture<RingRestoreSpecs.LostRing>, IAsyncLifetime
{
    private const int Keys = 100;

    private static readonly string[] ThreeCopies = [.. Repairs.Quick, "kv.replication.default-from=3"];
    private static readonly NodeSettings Defaults = NodeSettings.Read(ConfigLayers.Reference);
    private static readonly CopyProgress Progress = new(NullLogger.Instance, TimeProvider.System, () => false);

    private readonly TestCluster _cluster = TestCluster.Empty();
    private readonly Pbm _pbm = new();

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync()
    {
        await _cluster.DisposeAsync();
        _pbm.Dispose();
    }

    [Fact]
    public async Task No_node_answers_before_it_has_merged_all_backups_and_then_each_key_has_three_copies()
    {
        TestNode[] restored = [.. lost.Nodes.Take(4).Select(Restore)];
        var (empty, joining) = (_cluster.Add(), _cluster.Add());
        await _cluster.Start(restored[0], [.. ThreeCopies, .. _pbm.Settings]);
        await Task.WhenAll(restored[1..3].Append(empty).Select(node => _cluster.Start(node, ThreeCopies)));
        await joining.Join(restored[0], ThreeCopies);
        await restored[1].Stop();
        await _cluster.Start(restored[1], ThreeCopies);

        foreach (var node in new[] { restored[1], empty, joining })
        {
            await Eventually.Holds(
                () => Task.FromResult(node.Host.Status.Reason ?? ""),
                reason => reason.Contains(RingRestore.Merging) && reason.Contains(restored[3].Address),
                "the node waits for the last backup", Repairs.Patience);
            Assert.Equal(503, (int?)(await node.Client.Get("key1")).Status);
        }

        await _pbm.Run("can-stop", 1, "the ring is being restored");
        await _pbm.Run("accept-loss --force", 1, "too early");
        await _cluster.Start(restored[3], ThreeCopies);

        await _pbm.Says("moves", "No move, refill or cleanup");
        await _cluster.Nodes.Hold(3 * Keys);
        await empty.AssertFilled(Keys, "ack=1");
        await _pbm.Run("accept-loss", 1, "no loss to accept");
    }

    [Fact]
    public async Task Missing_backups_and_another_number_of_copies_are_reported_and_no_lost_key_is_called_absent()
    {
        NodeErrors.Expect(2723);
        var (asked, other) = (Restore(lost.Nodes[0]), Restore(lost.Nodes[0]));
        var missing = string.Join(", ", lost.Nodes.Skip(1).Select(node => node.Address).Order(StringComparer.Ordinal));
        using var metrics = new MetricsClient();

        await Task.WhenAll(
            _cluster.Start(asked, [.. Repairs.Quick, .. _pbm.Settings]), _cluster.Start(other, Repairs.Quick));

        await _pbm.Says("status", "number of copies was 3");
        await _pbm.Says("moves", "No move, refill or cleanup");
        await _pbm.Run("status", 0, "DATA LOSS: 256 of 256 partitions");
        foreach (var command in new[] { "status", "health", "moves" })
            await _pbm.Run($"{command} --check", 9, "the ring is unavailable");
        await _pbm.Says("repair", $"without a backup of {missing}");
        Assert.Equal(256, (await metrics.Read(other)).Samples["kv_restore_lost_partitions"]);
        Assert.Equal(504, (int?)(await other.Client.Get("new")).Status);
        await _pbm.Run("accept-loss", 1, "add --force");

        await _pbm.Run("accept-loss --force", 0, "The loss is accepted");

        await _pbm.Says("accept-loss", "no loss to accept");
        await Eventually.Holds(async () => (int?)(await other.Client.Get("new")).Status == 404, "the key is absent");
    }

    [Fact]
    public async Task A_backup_of_another_ring_is_not_merged_and_cannot_be_accepted()
    {
        NodeErrors.Expect(2724);
        TestNode[] nodes = [Restore(lost.Nodes[0]), Restore(lost.Nodes[1], backup => backup with { Ring = 1 })];

        await StartAndAwaitRefusal(nodes, "different rings");

        await _pbm.Run("accept-loss --force", 1, "from the backups of one ring");
    }

    [Fact]
    public async Task Backups_further_apart_than_the_grace_period_are_merged_only_once_that_is_accepted()
    {
        NodeErrors.Expect(2723, 2724);
        var month = (long)TimeSpan.FromDays(30).TotalMilliseconds;
        TestNode[] nodes =
            [Restore(lost.Nodes[0]), Restore(lost.Nodes[1], old => old with { Time = old.Time - month })];
        await StartAndAwaitRefusal(nodes, "deleted between them may return");

        await _pbm.Says("accept-loss", "without a backup of");
        await _pbm.Says("accept-loss --force", "The loss is accepted");

        await nodes.AreReady();
        await Eventually.Holds(async () => (await nodes[1].Client.Put("new", "value")).IsSuccess, "the ring serves");
    }

    [Fact, Needs(Need.Time)]
    public async Task A_member_that_never_starts_can_be_removed_and_its_backup_counts_as_missing()
    {
        NodeErrors.Expect(2723);
        TestNode[] nodes = [.. lost.Nodes.Take(3).Select(Restore)];
        await Task.WhenAll(
            _cluster.Start(nodes[0], [.. ThreeCopies, .. _pbm.Settings]), _cluster.Start(nodes[1], ThreeCopies));

        await _pbm.Says($"remove {nodes[2].Address}", "is declared dead");

        await Repairs.AreTheRing(nodes[..2]);
        await _pbm.Run("accept-loss", 1, lost.Nodes[2].Address);
    }

    private static string BackupOf(TestNode node) => $"{node.DataFolder}.backup";

    private async Task StartAndAwaitRefusal(TestNode[] nodes, string reason)
    {
        await Task.WhenAll(
            _cluster.Start(nodes[0], [.. ThreeCopies, .. _pbm.Settings]), _cluster.Start(nodes[1], ThreeCopies));
        foreach (var node in nodes)
        {
            await Eventually.Holds(() => node.Host.Status.Reason?.Contains(reason) == true, $"it says: {reason}");
            Assert.Equal(503, (int?)(await node.Client.Get("key1", "ack=1")).Status);
        }
    }

    private TestNode Restore(TestNode former, Func<RestoredBackup, RestoredBackup> change)
    {
        var node = Restore(former);
        var file = new RestoreFile(Path.Combine(node.DataFolder, "restore"));
        file.Save(new RestoreRecord(change(RestoreRecord.Read(file.Load())!.Backup!)).ToString());
        return node;
    }

    private TestNode Restore(TestNode former)
    {
        var node = _cluster.Add();
        new RestoreRun(BackupOf(former), node.DataFolder, Defaults.Storage, Defaults.Clock, Progress)
            .Restore(DateTimeOffset.UtcNow);
        return node;
    }

    public sealed class LostRing : IAsyncLifetime
    {
        private readonly TestCluster _cluster = TestCluster.Empty();

        internal IReadOnlyList<TestNode> Nodes => _cluster.Nodes;

        public async Task InitializeAsync()
        {
            TestNode[] nodes = [.. Enumerable.Range(0, 5).Select(_ => _cluster.Add())];
            await Task.WhenAll(nodes.Select(node => _cluster.Start(node, ThreeCopies)));
            await nodes.AreFounded();
            await nodes[0].Fill(Keys);
            await Task.WhenAll(nodes.Select(node => node.Stop()));
            foreach (var node in nodes)
                new BackupRun(node.DataFolder, BackupOf(node), Defaults.Storage, Progress).Take(DateTimeOffset.UtcNow);
        }

        public async Task DisposeAsync() => await _cluster.DisposeAsync();
    }
}
