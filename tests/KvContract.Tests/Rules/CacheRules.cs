namespace KvContract.Tests.Rules;

internal static class CacheRules
{
    /// <summary>A byte more than the default of <c>kv.http.max-value-size</c>.</summary>
    private const int TooManyBytes = (1 << 20) + 1;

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

    public static async Task TooLarge(Scene scene)
    {
        var writer = await scene.Open();
        var reader = await scene.Open();
        await writer.Do(Set(scene.Prefix));

        var answer = await writer.Try(Set(scene.Prefix, new string('v', TooManyBytes)));

        Assert.True((string?)answer["outcome"] is "refused" or "ok", $"the write has failed: {answer.ToJsonString()}");
        Assert.True(await reader.Do(Get(scene.Prefix)) is null, "another client still gets the old value");
    }

    public static async Task TooLargeIsRefused(Scene scene)
    {
        var client = await scene.Open();

        var answer = await client.Try(Set(scene.Prefix, new string('v', TooManyBytes)));

        Assert.True((string?)answer["outcome"] == "refused", $"the write must be refused: {answer.ToJsonString()}");
    }

    /// <summary>The later calls begin when a cache that fails fast has long given up.</summary>
    public static async Task Restart(Scene scene, Rule rule)
    {
        var client = await scene.OpenAtFixedPort();
        await client.Insist(Set(scene.Prefix));
        var downtime = TimeSpan.FromMilliseconds(rule.DownMs);

        client.Proxies[0].Stop();
        var first = client.Do(Get(scene.Prefix));
        await Scene.LetPass(downtime * 2 / 3);
        var later = client.Do(Get(scene.Prefix));
        var write = client.Do(Set($"{scene.Prefix}other"));
        await Scene.LetPass(downtime / 3);
        client.Proxies[0].Restart();

        await Task.WhenAll(first, later, write);
        Assert.Equal(("cached", "cached"), (await first, await later));
        Assert.Equal("cached", await client.Do(Get($"{scene.Prefix}other")));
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

    public static object Get(string key) => new { op = "cacheGet", key };

    public static object Set(string key, string value = "cached") => new { op = "cacheSet", key, value };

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
