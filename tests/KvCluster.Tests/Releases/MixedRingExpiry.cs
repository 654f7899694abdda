namespace KvCluster.Tests.Releases;

/// <summary><c>keepExpiry</c> through the only upgraded node of a ring, for a key of which it has no copy.</summary>
internal static class MixedRingExpiry
{
    public static async Task Check(Node upgraded, Node former)
    {
        using var http = new HttpClient();
        var target = $"/v0/entity?id={await KeyElsewhere(http, upgraded)}&keepExpiry=1";
        http.DefaultRequestHeaders.Add("If-None-Match", "*");
        var created = await ExpiryIn(http.PutAsync(new Uri(upgraded.Url, target + "&ttl=3600000"), null));
        http.DefaultRequestHeaders.Clear();
        http.DefaultRequestHeaders.Add("If-Match", "*");

        Assert.Equal(created, await ExpiryIn(http.PutAsync(new Uri(upgraded.Url, target + "&ttl=1"), null)));
        Assert.Equal(created, await ExpiryIn(http.GetAsync(new Uri(former.Url, target))));
    }

    private static async Task<string> KeyElsewhere(HttpClient http, Node node)
    {
        foreach (var key in Enumerable.Range(0, 100).Select(i => $"expiring{i}"))
        {
            var replicas = await http.GetStringAsync(new Uri(node.Url, $"/v0/replicas?id={key}"));
            if (!replicas.Contains($":{node.RemotePort}\""))
                return key;
        }

        throw new InvalidOperationException($"{node.Name} has a copy of each of 100 keys");
    }

    private static async Task<string> ExpiryIn(Task<HttpResponseMessage> request)
    {
        using var answer = await request;
        Assert.True(answer.IsSuccessStatusCode, await answer.Content.ReadAsStringAsync());
        return answer.Headers.GetValues("Kv-Expires-At").Single();
    }
}
