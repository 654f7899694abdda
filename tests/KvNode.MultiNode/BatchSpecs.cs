using System.Text.Json.Nodes;

namespace KvNode.MultiNode;

[Collection(nameof(SharedRing))]
public sealed class BatchSpecs(SharedRing ring)
{
    [Fact]
    public async Task Of_two_batches_that_create_the_same_keys_at_most_one_wins_each_and_a_third_node_reads_its_value()
    {
        var cluster = ring.Cluster;
        var keys = Enumerable.Range(0, 40).Select(i => $"line\n{i}").ToList();
        await Eventually.Holds(
            () => Post(cluster[0], [new { op = "delete", key = "first", ifMatch = "*" }]),
            results => (int)results[0]!["status"]! == 412, "the ring takes conditions", TimeSpan.FromSeconds(30));

        var writes = await Task.WhenAll(cluster.Nodes.Take(2).Select(node => Post(
            node, keys.Select(key => new { op = "put", key, value = "aGk=", ttl = "600000ms", ifNoneMatch = "*" }))));
        var reads = await Post(cluster[2], keys.Select(key => new { op = "get", key }));

        var won = writes.SelectMany(results => results).Where(result => (int)result!["status"]! == 201).ToList();
        Assert.NotEmpty(won);
        Assert.All(won, write =>
        {
            var read = reads[keys.IndexOf((string)write!["key"]!)]!;
            Assert.Equal(((string?)write["version"], "aGk="), ((string?)read["version"], (string?)read["value"]));
            Assert.NotNull(read["expiresAt"]);
        });
    }

    private static async Task<JsonArray> Post(TestNode node, IEnumerable<object> operations)
    {
        using var http = new HttpClient();
        using var answer = await http.PostAsJsonAsync(
            $"http://127.0.0.1:{node.Host.HttpPort}/v0/batch?timeout=30000", new { operations });
        answer.EnsureSuccessStatusCode();
        return JsonNode.Parse(await answer.Content.ReadAsStringAsync())!["results"]!.AsArray();
    }
}
