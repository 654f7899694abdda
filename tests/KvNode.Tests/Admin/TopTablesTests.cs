using System.Text.Json.Nodes;
using KvMessages.Sampling;
using KvNode.Admin.Pbm;
using KvNode.Admin.Top;

namespace KvNode.Tests.Admin;

public sealed class TopTablesTests
{
    private static readonly LoadCounts Counts = new(Reads: 3, Writes: 2, Refused: 1, Bytes: 2048) { Keys = 40 };

    [Fact]
    public void The_nodes_samples_are_summed_and_a_missing_node_is_named()
    {
        var top = TopReport.Of(2, 10, [Node("a:1", "k"), Node("b:1", "k"), NodeLoad.Without("c:1", "it is down")]);

        Assert.Equal(
            [
                "Sampled 2 of 3 nodes for 2 s: 5 requests/s (3 reads, 2 writes, 1 refused), 2 KiB/s",
                "Missing: c:1: it is down",
                "",
                "WORK   REQUESTS/S  READS/S  WRITES/S  REFUSED/S  KEYS/S  BYTES/S  KIND  KEY",
                "100 %  5           3        2         1          40      2 KiB    key   \"k\"",
                "",
                "WORK   REQUESTS/S  READS/S  WRITES/S  REFUSED/S  KEYS/S  BYTES/S  ADDRESS   API KEY",
                "100 %  5           3        2         1          40      2 KiB    10.0.0.7  shop",
                "",
                "OPEN WATCHES  ADDRESS   API KEY",
                "6             10.0.0.7  shop",
            ],
            TopTables.Text(top).Split('\n'));
        var json = JsonNode.Parse(TopTables.Json(top))!;
        Assert.Equal("""[{"node":"c:1","reason":"it is down"}]""", json["missing"]!.ToJsonString());
        Assert.Equal(
            """[{"kind":"key","key":"k","requestsPerSecond":5,"requests":10,"reads":6,"writes":4,"refused":2,"""
            + "\"bytes\":4096,\"keys\":80,\"work\":24576,\"uncountedAtMost\":0}]",
            json["keys"]!.ToJsonString());
        Assert.Equal("""[{"address":"10.0.0.7","apiKey":"shop","open":6}]""", json["watches"]!.ToJsonString());
    }

    [Fact]
    public void A_key_that_another_node_may_have_dropped_is_approximate()
    {
        var top = TopReport.Of(1, 1, [Node("a:1", "k"), Node("b:1", "other", unlisted: 2)]);

        Assert.Equal(2, Assert.Single(top.Keys).Uncounted);
        Assert.Contains("~ 5 to 7", TopTables.Text(top));
        Assert.Contains("are approximate", TopTables.Text(top));
    }

    [Theory]
    [InlineData("\u001b[2J\n", "\"\\u001b[2J\\u000a\"")]
    [InlineData("\0\u009b\u202e", "\"\\u0000\\u009b\\u202e\"")]
    [InlineData("a\\\" ", "\"a\\\\\\\" \"")]
    public void A_key_cannot_steer_the_terminal(string key, string shown)
    {
        var top = TopReport.Of(1, 1, [Node("a:1", key)]);

        Assert.Contains(shown, TopTables.Text(top), StringComparison.Ordinal);
        Assert.All(TopTables.Json(top), character => Assert.InRange(character, ' ', '~'));
        Assert.Equal(key, (string?)JsonNode.Parse(TopTables.Json(top))!["keys"]![0]!["key"]);
    }

    private static NodeLoad Node(string address, string key, long unlisted = 0)
    {
        var keys = new Ranking([new LoadRow(new LoadName("key", key), Counts, 0)], unlisted);
        var clients = new Ranking([new LoadRow(new LoadName("shop", "10.0.0.7"), Counts, 0)], 0);
        return new NodeLoad(address, new LoadSample(Counts, keys, clients) { Watches = clients }, Reason: null);
    }
}
