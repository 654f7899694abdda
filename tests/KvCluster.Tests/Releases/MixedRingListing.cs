namespace KvCluster.Tests.Releases;

/// <summary><c>/v0/keys</c> in a ring of three that still has a node of a release without it.</summary>
internal static class MixedRingListing
{
    /// <param name="kept">All keys that begin with <c>kept</c>.</param>
    public static async Task Check(Node upgraded, Node former, IEnumerable<string> kept)
    {
        using var client = new HttpClient();
        var listed = new List<string>();
        for (var after = ""; after is not null;)
        {
            var url = new Uri(upgraded.Url, $"/v0/keys?prefix=kept&limit=7&after={after}");
            using var answer = await Eventually.Holds(
                () => client.GetAsync(url),
                response => response.Headers.TryGetValues("Kv-Acks", out var acks) && acks.Single() == "3/3",
                "the node of the released commit contributes to a page", TimeSpan.FromSeconds(60));
            var page = JsonNode.Parse(await answer.Content.ReadAsStringAsync())!;
            listed.AddRange(page["entries"]!.AsArray().Select(entry => $"{entry!["key"]}"));
            after = (string?)page["next"];
        }

        Assert.Equal(kept.Order(StringComparer.Ordinal), listed);
        using var refused = await client.GetAsync(new Uri(former.Url, "/v0/keys"));
        Assert.Contains("no-such-route", await refused.Content.ReadAsStringAsync());
    }
}
