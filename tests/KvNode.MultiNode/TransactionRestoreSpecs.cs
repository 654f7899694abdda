using KvNode.Backup;
using KvNode.Files;
using Microsoft.Extensions.Logging.Abstractions;

namespace KvNode.MultiNode;

/// <summary>A ring of three that has written a transaction is restored from node backups.</summary>
public sealed class TransactionRestoreSpecs
{
    private const int Keys = 20;

    private static readonly NodeSettings Defaults = NodeSettings.Read(ConfigLayers.Reference);
    private static readonly CopyProgress Progress = new(NullLogger.Instance, TimeProvider.System, () => false);

    private static readonly string[] Consenting = [.. Repairs.Quick, "kv.ring.allow-split-transactions=on"];

    [Fact]
    public async Task Several_nodes_serve_such_backups_only_with_consent_and_one_node_needs_none()
    {
        NodeErrors.Expect(2724);
        await using var lost = await TestCluster.Start(1, Repairs.Quick);
        await lost.Nodes.AreFounded();
        await PutBoth(lost[0], "before");
        await lost[0].Stop();
        BackUp(lost[0]);
        await using var restored = TestCluster.Empty();
        Restore(lost[0], restored.Add());
        Restore(lost[0], restored.Add());

        await Task.WhenAll(restored.Nodes.Select(node => restored.Start(node, Repairs.Quick)));
        foreach (var node in restored.Nodes)
        {
            await Eventually.Holds(
                () => node.Host.Status.Reason?.Contains("from a snapshot instead") == true, "it points to snapshots");
            Assert.Equal(503, (int?)(await node.Client.Get("a", "ack=1")).Status);
        }

        await Task.WhenAll(restored.Nodes.Select(node => node.Stop()));
        await Task.WhenAll(restored.Nodes.Select(node => restored.Start(node, Consenting)));
        await restored.Nodes.AreReady();
        Assert.Equal(("before", "before"), await GetBoth(restored[1]));

        await using var rescue = TestCluster.Empty();
        Restore(lost[0], rescue.Add());
        await rescue.Start(rescue[0], Repairs.Quick);
        await rescue.Nodes.AreReady();
        Assert.Equal(("before", "before"), await GetBoth(rescue[0]));
    }

    [Fact, Needs(Need.Time)]
    public async Task All_nodes_allow_transactions_before_they_serve_even_one_whose_backup_is_from_before_the_first()
    {
        await using var lost = await TestCluster.Start(3, Repairs.Quick);
        await lost.Nodes.AreFounded();
        await lost[0].Fill(Keys);
        await lost[0].Stop();
        Assert.False(BackUp(lost[0]).HasTransactions);
        await PutBoth(lost[1], "before");
        await Task.WhenAll(lost[1].Stop(), lost[2].Stop());
        Assert.True(BackUp(lost[1]).HasTransactions && BackUp(lost[2]).HasTransactions);
        await using var restored = TestCluster.Empty();
        foreach (var former in lost.Nodes)
            Restore(former, restored.Add());

        await Task.WhenAll(restored.Nodes.Select(node => restored.Start(node, Consenting)));
        await restored.Nodes.AreReady();

        Assert.All(restored.Nodes, node => Assert.True(node.Host.Replication.Ring.UsesTransactions));
        Assert.All(restored.Nodes, node => Assert.Equal("6", FolderFormat.Read(node.DataFolder).ToString()));
        await restored[0].AssertFilled(Keys);
        Assert.Equal(("before", "before"), await GetBoth(restored[0]));
        await PutBoth(restored[0], "after");
        Assert.Equal(("after", "after"), await GetBoth(restored[2]));
    }

    private static async Task PutBoth(TestNode node, string text)
    {
        var value = System.Text.Encoding.UTF8.GetBytes(text);
        var written = await Eventually.Holds(
            () => node.Client.Transact(new { op = "put", key = "a", value }, new { op = "put", key = "b", value }),
            answer => !answer.IsUnserved, "a transaction is served", Repairs.Patience);
        Assert.True(written.IsSuccess, $"{written}");
    }

    private static async Task<(string A, string B)> GetBoth(TestNode node) =>
        ((await node.Client.Get("a")).Body, (await node.Client.Get("b")).Body);

    private static BackupManifest BackUp(TestNode node) =>
        new BackupRun(node.DataFolder, BackupOf(node), Defaults.Storage, Progress).Take(DateTimeOffset.UtcNow);

    private static void Restore(TestNode former, TestNode node) =>
        new RestoreRun(BackupOf(former), node.DataFolder, Defaults.Storage, Defaults.Clock, Progress)
            .Restore(DateTimeOffset.UtcNow);

    private static string BackupOf(TestNode node) => $"{node.DataFolder}.backup";
}
