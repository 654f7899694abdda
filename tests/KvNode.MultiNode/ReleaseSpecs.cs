using System.Net.Http.Headers;
using System.Net.Http.Json;
using KvTesting.Network;

namespace KvNode.MultiNode;

/// <summary>A node among others of release 1.0.0, which speak another protocol.</summary>
public sealed class ReleaseSpecs
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(30);

    [Fact]
    public async Task A_node_that_meets_a_legacy_node_is_not_ready_until_that_has_gone()
    {
        NodeErrors.Expect(2106);
        using var folder = new TestFolder();
        await using var node = new TestNode(folder.Path, TimeSpan.Zero, relay: null);
        using var client = new HttpClient();
        using (var legacy = new LegacyNode())
        {
            await node.Start([node.Address, legacy.Address]);

            var answer = await client.GetAsync(HealthOf(node));

            Assert.Equal(503, (int)answer.StatusCode);
            Assert.Contains(
                $"{legacy.Address} runs an older, incompatible release", await answer.Content.ReadAsStringAsync(),
                StringComparison.Ordinal);
        }

        await Eventually.Holds(
            async () => (int)(await client.GetAsync(HealthOf(node))).StatusCode, status => status == 200,
            "the node is ready", Limit);
    }

    [Fact]
    public async Task A_node_that_meets_a_legacy_node_can_be_backed_up()
    {
        NodeErrors.Expect(2106);
        using var folder = new TestFolder();
        using var legacy = new LegacyNode();
        await using var node = new TestNode(Path.Combine(folder.Path, "data"), TimeSpan.Zero, relay: null);
        var port = FreePorts.Next();
        await node.Start([node.Address, legacy.Address], "kv.pbm.enabled=on", $"petabridge.cmd.port={port}");
        using var client = new HttpClient();

        string[] command = ["kv", "backup", "--to", Path.Combine(folder.Path, "copy")];
        var answer = await client.PostAsync(
            new Uri($"http://127.0.0.1:{port}/commands"),
            JsonContent.Create(command, new MediaTypeHeaderValue("application/json")));

        Assert.Contains("\"exitCode\":0", await answer.Content.ReadAsStringAsync(), StringComparison.Ordinal);
    }

    private static Uri HealthOf(TestNode node) => new($"http://127.0.0.1:{node.Host.HttpPort}/health/ready");
}
