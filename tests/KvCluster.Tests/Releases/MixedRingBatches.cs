using System.Net.Http.Json;

namespace KvCluster.Tests.Releases;

/// <summary>Batches work through upgraded nodes; only their conditional writes wait for the last node.</summary>
internal static class MixedRingBatches
{
    public static async Task Check(Node upgraded, Node former)
    {
        using var client = new RawClient(former.Url);
        Assert.True((await client.Put("batch-read", "hi")).IsSuccess);
        Assert.EndsWith(":no-such-route", (string?)(await Post(former))["type"]);

        var results = (await Post(upgraded))["results"]!.AsArray();

        Assert.Equal([201, 200, 202, 503], results.Select(result => (int)result!["status"]!));
        Assert.Equal("hi", (await client.Get("batch-put")).Body);
        Assert.Equal("aGk=", (string?)results[1]!["value"]);
        Assert.Contains("an earlier release runs on", (string?)results[3]!["problem"]!["detail"]);
    }

    private static async Task<JsonNode> Post(Node node)
    {
        object[] operations =
        [
            new { op = "put", key = "batch-put", value = "aGk=", ttl = 3_600_000 },
            new { op = "get", key = "batch-read" },
            new { op = "delete", key = "batch-deleted" },
            new { op = "put", key = "batch-created", value = "aGk=", ifNoneMatch = "*" },
        ];
        using var http = new HttpClient();
        using var answer = await http.PostAsJsonAsync(new Uri(node.Url, "/v0/batch?timeout=30000"), new { operations });
        return JsonNode.Parse(await answer.Content.ReadAsStringAsync())!;
    }
}
