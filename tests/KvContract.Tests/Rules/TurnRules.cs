namespace KvContract.Tests.Rules;

/// <summary>A client's calls for one key do not race each other.</summary>
internal static class TurnRules
{
    public static async Task Updates(Scene scene, Rule rule)
    {
        var calls = rule.Burst!.Calls;
        await scene.Store.PutAsync(scene.Prefix, "");
        var client = await scene.Open();

        await Together(calls, () => client.Do(new { op = "update", key = scene.Prefix, value = "v" }));

        Assert.Equal(new('v', calls), await scene.Store.GetTextAsync(scene.Prefix));
        MustWriteAtMost(calls * rule.WritesEach, client);
    }

    public static async Task Waiters(Scene scene, Rule rule)
    {
        var calls = rule.Burst!.Calls;
        var holder = await scene.Open();
        var client = await scene.Open();
        await holder.Do(LockRules.Lock(scene, wait: true), rule.Lock);

        var turns = Together(calls, () => TakeTurn(scene, rule, client));
        await Eventually.Holds(() => client.Traffic.All.Any(each => each.Mentions("GET /v0/watch")), "the wait");

        Assert.Null(await client.Do(LockRules.Lock(scene, wait: false), rule.Lock));
        // One for the first waiter, and one for the try.
        MustWriteAtMost(2, client);
        await holder.Do(new { op = "unlock" });
        await turns;
        MustWriteAtMost(calls * rule.WritesEach, client);
    }

    public static async Task Rival(Scene scene, Rule rule)
    {
        var busy = await scene.Open();
        var rival = await scene.Open();
        rival.Traffic.Intercept(async exchange =>
        {
            await exchange.Delay(TimeSpan.FromMilliseconds(rule.Burst!.AnswerMs));
            await exchange.Pass();
        });
        var isOver = false;
        var turns = Together(rule.Burst!.Calls, async () =>
        {
            while (!Volatile.Read(ref isOver))
                await TakeTurn(scene, rule, busy);
        });
        await Eventually.Holds(() => busy.HasLostLock, "the first turn");

        try
        {
            await TakeTurn(scene, rule, rival);
        }
        finally
        {
            Volatile.Write(ref isOver, true);
        }

        await turns;
    }

    private static Task Together(int count, Func<Task> call) =>
        Task.WhenAll(Enumerable.Range(0, count).Select(_ => call()));

    private static async Task TakeTurn(Scene scene, Rule rule, Client client)
    {
        Assert.NotNull(await client.Do(LockRules.Lock(scene, wait: true), rule.Lock));
        await client.Do(new { op = "unlock" });
    }

    private static void MustWriteAtMost(int most, Client client)
    {
        var writes = client.Traffic.All.Count(exchange => !exchange.IsGet);
        Assert.True(writes <= most, $"the client has sent {writes} writes, and may send {most}");
    }
}
