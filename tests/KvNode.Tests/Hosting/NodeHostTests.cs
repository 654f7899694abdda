using System.Text;
using KvMessages;
using KvNode.Tests.Storage;

namespace KvNode.Tests.Hosting;

/// <summary>A node whose configuration leaves out its listener and names its storage.</summary>
public sealed class NodeHostTests
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(10);

    [Fact]
    public async Task Without_a_listener_its_front_serves_from_the_storage_that_was_named()
    {
        await using var node = await Start(typeof(MemoryStorage).AssemblyQualifiedName!);

        Assert.IsType<Written>(await Put(node));
        Assert.Equal("v", Encoding.UTF8.GetString(Assert.IsType<Found>(await Get(node)).Entry.Value.Span));
        Assert.Empty(node.Urls);
        Assert.False(Directory.Exists(DataFolder));
    }

    [Fact]
    public async Task A_node_whose_clock_cannot_save_its_ceiling_starts_and_refuses_only_writes()
    {
        await using var node = await Start(typeof(MemoryStorage).AssemblyQualifiedName!, "kv.node.data=full");

        Assert.IsType<NotFound>(await Get(node));
        Assert.Contains("No space left on device", Assert.IsType<Unavailable>(await Put(node)).Detail);
    }

    [Fact]
    public async Task A_storage_that_cannot_be_opened_fails_the_start_with_its_own_message() => Assert.Equal(
        "the disk is broken",
        (await Assert.ThrowsAsync<IOException>(
            () => Start(typeof(MemoryStorage).AssemblyQualifiedName!, "kv.node.data=broken"))).Message);

    [Fact]
    public async Task A_node_that_stops_during_its_start_fails_the_start() => Assert.StartsWith(
        "the node stopped before it was ready",
        (await Assert.ThrowsAsync<IOException>(() => Start(
            typeof(MemoryStorage).AssemblyQualifiedName!,
            "akka.persistence.journal.plugin=akka.persistence.journal.ending",
            "akka.persistence.journal.ending.class=\"KvNode.Tests.EndingJournal, KvNode.Tests\"")
            .WaitAsync(Timeout))).Message);

    [Fact]
    public async Task A_node_that_has_ended_by_itself_leaves_its_cluster_without_waiting()
    {
        var node = await Start(
            typeof(MemoryStorage).AssemblyQualifiedName!, "kv.cluster.leave-timeout=1h");
        await node.System.Terminate();

        await node.StopAsync().WaitAsync(Timeout);
    }

    [Theory]
    [InlineData("No.Such.Class, KvNode", "class not found")]
    [InlineData("KvNode.NodeHost, KvNode", "must be an INodeStorage with a constructor that takes NodeSettings")]
    public async Task An_unusable_storage_class_is_refused(string provider, string reason) =>
        Assert.Contains(
            $"kv.storage.provider = {provider}: {reason}",
            (await Assert.ThrowsAsync<SettingsException>(() => Start(provider))).Message);

    private static string DataFolder => Path.GetFullPath("never-made");

    private static Task<ClientReply> Put(NodeHost node) => node.Front.Ask<ClientReply>(
        new PutEntity(Key.Of("k"), new Quorum(1, 1), Timeout, "v"u8.ToArray(), ExpiresAt: null), Timeout);

    private static Task<ClientReply> Get(NodeHost node) => node.Front.Ask<ClientReply>(
        new GetEntity(Key.Of("k"), new Quorum(1, 1), Timeout), Timeout);

    private static async Task<NodeHost> Start(string provider, params string[] more) => await NodeHost.StartAsync(
        NodeSettings.Read(ConfigLayers.Load(
            [],
            [
                "kv.node.remote-port=0", $"kv.node.data={DataFolder}", "kv.http.enabled=off",
                "kv.pbm.enabled=off",
                $"kv.storage.provider=\"{provider}\"",
                "akka.persistence.journal.plugin=akka.persistence.journal.inmem",
                "akka.persistence.snapshot-store.plugin=akka.persistence.snapshot-store.inmem",
                .. more,
            ])),
        NodeErrors.Loggers, TimeProvider.System);
}
