using KvCluster.Tests.Clients;
using KvCluster.Tests.JavaScript;

namespace KvCluster.Tests.Releases;

/// <summary>Clients are upgraded before the nodes, so the last release must understand their ttl.</summary>
public sealed class ClientsFirstTests
{
    private readonly ReleasedBuild _released = new(ReleasedBuild.Latest);

    [Fact, Needs(Need.Releases)]
    public async Task Todays_commands_set_expiry_times_on_a_released_node()
    {
        using var ring = await _released.StartNode();
        using var kv = new Commands(ring[0].Url);
        kv.Write("put.json", """{"operations":[{"op":"put","key":"transaction","text":"v","ttl":"1h"}]}""");

        await kv.Succeed("put put v --ttl 1h");
        await kv.Succeed("increment increment --ttl 1h");
        await kv.Succeed("put expire v");
        await kv.Succeed("expire expire 1h");
        await kv.Succeed("transaction --file put.json");

        foreach (var key in new[] { "put", "increment", "expire", "transaction" })
        {
            using var http = new HttpClient();
            using var answer = await http.GetAsync(new Uri(ring[0].Url, $"/v0/entity?id={key}"));
            var end = DateTimeOffset.FromUnixTimeMilliseconds(
                long.Parse(answer.Headers.GetValues("Kv-Expires-At").Single()));
            Assert.InRange((end - TimeProvider.System.GetUtcNow()).TotalMinutes, 50, 61);
        }
    }

    [Fact, Needs(Need.Releases, Need.JavaScript)]
    public async Task Todays_JavaScript_client_passes_its_tests_of_expiry_on_a_released_node()
    {
        using var ring = await _released.StartNode();
        var variables = ClientVariables.For(ring).ToDictionary(pair => pair.Key, string? (pair) => pair.Value);

        await Npm.In(Npm.ClientFolder, "test", "--", "test/ring/entries", "test/ring/many-keys", "test/ring/locks")
            .WithEnvironmentVariables(variables).MustPass();
    }
}
