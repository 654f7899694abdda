using static KvContract.Tests.Rules.CacheRules;

namespace KvContract.Tests.Rules;

internal static class CacheDeleteRules
{
    /// <summary>A delete that has lost this many races in a row counts as starved.</summary>
    private const int MostRaces = 10;

    public static async Task BusyKey(Scene scene)
    {
        var client = await scene.Open();
        var rival = await scene.Open();
        await rival.Do(Set(scene.Prefix));
        var races = 0;
        client.Traffic.Intercept(async exchange =>
        {
            if (IsWrite(exchange, scene.Prefix) && Interlocked.Increment(ref races) <= MostRaces)
                await rival.Do(Set(scene.Prefix));
            await exchange.Pass();
        });

        await client.Do(Delete(scene.Prefix));

        Assert.True(races <= MostRaces, $"the delete has succeeded only when the key was left alone: attempt {races}");
        Assert.Null(await rival.Do(Get(scene.Prefix)));
    }

    /// <summary>A cache may delete in another way after a conflict, so both ways lose their answer.</summary>
    public static async Task LostAnswer(Scene scene)
    {
        await LostAnswer(scene, $"{scene.Prefix}quiet", hasConflict: false);
        await LostAnswer(scene, $"{scene.Prefix}busy", hasConflict: true);
    }

    private static async Task LostAnswer(Scene scene, string key, bool hasConflict)
    {
        var client = await scene.Open();
        var rival = await scene.Open();
        await rival.Do(Set(key));
        var attempts = 0;
        var applications = 0;
        client.Traffic.Intercept(exchange => IsWrite(exchange, key) ? Race(exchange) : exchange.Pass());

        var answer = await client.Try(Delete(key));

        Assert.True(applications == 1, $"applications: {applications}, but must be 1: {answer.ToJsonString()}");
        Assert.True(
            (string?)answer["outcome"] is "ok" or "unknown",
            $"the outcome must be ok or unknown: {answer.ToJsonString()}");
        Assert.Equal("newer", await rival.Do(Get(key)));

        async Task Race(Exchange exchange)
        {
            if (Interlocked.Increment(ref attempts) == 1 && hasConflict)
                await rival.Do(Set(key));
            var ofNode = await exchange.Forward();
            if (exchange.HasWritten && Interlocked.Increment(ref applications) == 1)
                await rival.Do(Set(key, "newer"));
            else
                await exchange.Answer(ofNode);
        }
    }

    private static bool IsWrite(Exchange exchange, string key) => !exchange.IsGet && exchange.Mentions(key);

    private static object Delete(string key) => new { op = "cacheDelete", key };
}
