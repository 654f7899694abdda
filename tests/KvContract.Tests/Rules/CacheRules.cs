namespace KvContract.Tests.Rules;

internal static class CacheRules
{
    public static async Task Miss(Scene scene)
    {
        var client = await scene.Open();

        Assert.Null(await client.Do(Get(scene.Prefix)));

        await client.Do(Set(scene.Prefix));
        Assert.Equal("cached", await client.Do(Get(scene.Prefix)));
    }

    public static async Task Error(Scene scene)
    {
        var client = await scene.Open();
        client.Traffic.Intercept(exchange => exchange.Answer(Message.Response(502, [], "Bad Gateway")));

        MustFail("read", await client.Try(Get(scene.Prefix)));
        MustFail("write", await client.Try(Set(scene.Prefix)));
    }

    public static async Task RefusingRing(Scene scene, Rule rule)
    {
        var client = await scene.OpenAtFixedPort();
        await Outage(scene, rule, client, client.Proxies[0].Stop, client.Proxies[0].Restart);
    }

    public static async Task HangingRing(Scene scene, Rule rule)
    {
        var client = await scene.Open();
        await Outage(scene, rule, client, () => client.Traffic.Intercept(each => each.Hang()), client.Traffic.Heal);
    }

    private static object Get(string key) => new { op = "cacheGet", key };

    private static object Set(string key) => new { op = "cacheSet", key, value = "cached" };

    private static void MustFail(string what, JsonNode answer) => Assert.True(
        (string?)answer["outcome"] is "unavailable" or "unknown",
        $"a {what} of the cache must fail with the client's error: {answer.ToJsonString()}");

    private static async Task Outage(Scene scene, Rule rule, Client client, Action begin, Action end)
    {
        await client.Insist(Set(scene.Prefix));

        begin();
        await FailsFast("read", () => client.Try(Get(scene.Prefix)), rule.FastMs);
        await FailsFast("write", () => client.Try(Set($"{scene.Prefix}other")), rule.FastMs);
        end();

        Assert.Equal("cached", await client.Insist(Get(scene.Prefix)));
    }

    /// <summary>One quick failure is enough, so a slow machine only needs more tries.</summary>
    private static Task<long> FailsFast(string what, Func<Task<JsonNode>> call, int limitMs) => Eventually.Holds(
        async () =>
        {
            var clock = Stopwatch.StartNew();
            MustFail(what, await call());
            return clock.ElapsedMilliseconds;
        },
        took => took < limitMs, $"a {what} that fails within {limitMs} ms", Eventually.Patience);
}
