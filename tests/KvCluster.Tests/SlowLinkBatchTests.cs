namespace KvCluster.Tests;

/// <summary>With the users' time limits. A busy machine may spoil an attempt; waves would spoil all.</summary>
public sealed class SlowLinkBatchTests
{
    [Fact, Needs(Need.Time)]
    public async Task Full_batches_and_the_deletion_of_their_prefix_succeed_over_slow_links()
    {
        using var cluster = await Cluster.Start(
            new RingOptions { UsesDefaults = true, JoinsCluster = false, CanSlowLinks = true });
        using var http = cluster.NewHttpClient();
        http.BaseAddress = cluster[0].Url;
        cluster.SlowLinks(TimeSpan.FromMilliseconds(350));

        await Eventually.Holds(() => AllEndWith(http, "\"op\":\"add\",\"by\":1", 200), "all increments succeed");
        await Eventually.Holds(() => AllEndWith(http, "\"op\":\"get\"", 200), "all gets succeed");
        await Eventually.Holds(() => DeletesLastPage(http), "the prefix is deleted");
        await Eventually.Holds(() => AllEndWith(http, "\"op\":\"get\"", 404), "no key is left");
    }

    private static async Task<bool> AllEndWith(HttpClient http, string members, int status)
    {
        var operations = string.Join(',', Enumerable.Range(0, 256).Select(i => $"{{{members},\"key\":\"n/{i}\"}}"));
        using var body = new StringContent($"{{\"operations\":[{operations}]}}", Encoding.UTF8, "application/json");
        using var response = await http.PostAsync("/v0/batch", body);
        var results = JsonNode.Parse(await response.Content.ReadAsStringAsync())!["results"];
        return results is not null && results.AsArray().All(result => (int)result!["status"]! == status);
    }

    private static async Task<bool> DeletesLastPage(HttpClient http)
    {
        using var response = await http.DeleteAsync("/v0/keys?prefix=n/");
        var page = JsonNode.Parse(await response.Content.ReadAsStringAsync())!;
        return response.IsSuccessStatusCode && page["next"] is null;
    }
}
