using System.Collections.Concurrent;

namespace KvContract.Tests.Rules;

internal static class BurstRules
{
    public static async Task SlowLink(Scene scene, Rule rule) =>
        await NoWriteFails(scene, rule, await scene.Open(rule.Burst!.Urls));

    public static async Task SlowedLink(Scene scene, Rule rule)
    {
        var client = await scene.Open();
        client.Traffic.Intercept(new NarrowLink(10 * rule.Burst!.BytesPerSecond).Pass);
        await Put(client, rule.Burst, $"{scene.Prefix}fast");
        await Scene.LetPass(AttemptTimeout(rule) / 2);

        await NoWriteFails(scene, rule, client);
    }

    /// <summary>
    /// The link has ten times its rate until <see cref="Burst.InFlight"/> puts are on it, or only that many are left.
    /// </summary>
    public static async Task SlowingLink(Scene scene, Rule rule)
    {
        var burst = rule.Burst!;
        var client = await scene.Open();
        var link = new NarrowLink(10 * burst.BytesPerSecond);
        int sent = 0, onLink = 0;
        client.Traffic.Intercept(exchange => exchange.IsGet ? link.Pass(exchange) : Carry(exchange));

        var failed = (await Put(client, burst, scene.Prefix)).Where(answer => !Client.IsOk(answer)).ToList();

        Assert.True(
            failed.Count == 0,
            $"{failed.Count} of {burst.Calls} puts have failed. The first: {failed.FirstOrDefault()?.ToJsonString()}");
        Assert.Equal(burst.Calls, await scene.Store.ListKeysAsync(scene.Prefix).CountAsync());

        async Task Carry(Exchange put)
        {
            var left = burst.Calls - Interlocked.Increment(ref sent);
            if (Interlocked.Increment(ref onLink) == burst.InFlight || left == burst.InFlight)
                link.ChangeUploadRate(burst.BytesPerSecond);
            await link.Upload(put);
            Interlocked.Decrement(ref onLink);
            await put.Pass();
        }
    }

    /// <summary>Each request has the link to itself, so that only its size decides whether it is in time.</summary>
    public static async Task RepeatedBatch(Scene scene, Rule rule)
    {
        var burst = rule.Burst!;
        var client = await scene.Open();
        client.Traffic.Intercept(exchange => new NarrowLink(burst.BytesPerSecond).Pass(exchange));
        var left = KeysOf(burst, scene.Prefix).ToList();

        for (var tries = 0; tries < rule.Tries && left.Count > 0; tries++)
        {
            var operations = left.Select(key => new { op = "put", key, value = burst.Value });
            var results = (await client.Try(new { op = "batch", operations }))["value"]!;
            left = [.. left.Where((_, index) => !Client.IsOk(results[index]!))];
        }

        Assert.True(left.Count == 0, $"{left.Count} of {burst.Calls} puts have failed in all {rule.Tries} tries");
        Assert.Equal(burst.Calls, await scene.Store.ListKeysAsync(scene.Prefix).CountAsync());
    }

    /// <summary>Two bursts come first, so that the client has many connections, and sends much at once.</summary>
    public static async Task Failover(Scene scene, Rule rule)
    {
        var burst = rule.Burst!;
        var puts = new List<object>();
        foreach (var key in KeysOf(burst, $"{scene.Prefix}after"))
        {
            var version = await scene.Store.PutAsync(key, "old");
            puts.Add(new { op = "put", key, value = burst.Value, ifVersion = $"{version}" });
        }

        var client = await scene.Open();
        client.Traffic.Intercept(async exchange =>
        {
            await exchange.Delay(TimeSpan.FromMilliseconds(burst.AnswerMs));
            await exchange.Pass();
        });
        await Put(client, burst, $"{scene.Prefix}before");
        await Put(client, burst, $"{scene.Prefix}before");

        var silent = client.Traffic.All.Select(exchange => exchange.Connection).ToHashSet();
        client.Traffic.Intercept(exchange => silent.Contains(exchange.Connection) ? exchange.Hang() : exchange.Pass());
        var answers = await Task.WhenAll(puts.Select(put => client.Try(put)));

        var failed = answers.FirstOrDefault(answer => !Client.IsOk(answer));
        Assert.True(failed is null, $"a put has failed: {failed?.ToJsonString()}");
    }

    public static async Task Reads(Scene scene, Rule rule)
    {
        var burst = rule.Burst!;
        var keys = KeysOf(burst, scene.Prefix).ToList();
        foreach (var key in keys)
            await scene.Store.PutAsync(key, burst.Value);
        var client = await scene.Open();
        client.Traffic.Intercept(new NarrowLink(burst.BytesPerSecond).Pass);

        var answers = await Task.WhenAll(keys.Select(key => client.Try(new { op = "get", key })));

        var failed = answers.Where(answer => (string?)answer["value"] != burst.Value).ToList();
        Assert.True(
            failed.Count == 0,
            $"{failed.Count} of {burst.Calls} gets have failed. The first: {failed.FirstOrDefault()?.ToJsonString()}");
    }

    /// <summary>Before the burst, the client sees one prompt answer and one late answer.</summary>
    public static async Task SlowAnswers(Scene scene, Rule rule)
    {
        var client = await scene.Open();
        var single = rule.Burst! with { Calls = 1 };
        await Put(client, single, $"{scene.Prefix}prompt");
        await MostInFlight(client, single, $"{scene.Prefix}late");

        await GoesParallel(scene, rule.Burst, client);
    }

    public static async Task DistantLink(Scene scene, Rule rule) =>
        await GoesParallel(scene, rule.Burst!, await scene.Open());

    /// <returns>The answers, whatever their outcomes.</returns>
    public static Task<JsonNode[]> Put(Client client, Burst burst, string prefix) =>
        Task.WhenAll(KeysOf(burst, prefix).Select(key => client.Try(new { op = "put", key, value = burst.Value })));

    private static IEnumerable<string> KeysOf(Burst burst, string prefix) =>
        Enumerable.Range(0, burst.Calls).Select(index => prefix + index);

    private static TimeSpan AttemptTimeout(Rule rule) =>
        TimeSpan.FromMilliseconds((int)rule.Client!["attemptTimeoutMs"]!);

    private static async Task NoWriteFails(Scene scene, Rule rule, Client client)
    {
        var burst = rule.Burst!;
        var link = new NarrowLink(burst.BytesPerSecond);
        client.Traffic.Intercept(link.Pass);
        var prefix = $"{scene.Prefix}slow";

        var answers = await Put(client, burst, prefix);

        // A write that the link has delivered in time can have timed out only because this machine has stalled.
        var wasInTime = link.LongestWait < 0.8 * AttemptTimeout(rule);
        var failed = answers
            .Where(answer => !Client.IsOk(answer) && !(wasInTime && (string?)answer["outcome"] == "unknown")).ToList();
        Assert.True(
            failed.Count == 0,
            $"{failed.Count} of {burst.Calls} puts have failed, and the link had up to "
            + $"{link.LongestWait.TotalSeconds:0.0} s of data queued. The first: "
            + failed.FirstOrDefault()?.ToJsonString());
        var stored = await scene.Store.ListKeysAsync(prefix).CountAsync();
        Assert.True(stored >= answers.Count(Client.IsOk), $"only {stored} of {burst.Calls} keys are stored");
    }

    private static async Task GoesParallel(Scene scene, Burst burst, Client client)
    {
        var most = await MostInFlight(client, burst, scene.Prefix);
        Assert.True(most >= burst.InFlight, $"at most {most} puts were in flight, but {burst.InFlight} must be");
    }

    /// <summary>Answers are late only until enough puts have been in flight at once.</summary>
    private static async Task<int> MostInFlight(Client client, Burst burst, string prefix)
    {
        var enough = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var counts = new ConcurrentBag<int>();
        var inFlight = 0;
        client.Traffic.Intercept(exchange => exchange.IsGet ? exchange.Pass() : AnswerLate(exchange));
        await Put(client, burst, prefix);
        return counts.DefaultIfEmpty().Max();

        async Task AnswerLate(Exchange exchange)
        {
            var count = Interlocked.Increment(ref inFlight);
            counts.Add(count);
            if (count >= burst.InFlight)
                enough.TrySetResult();
            var late = Task.WhenAny(exchange.Delay(TimeSpan.FromMilliseconds(burst.AnswerMs)), enough.Task);
            var answer = await exchange.Forward();
            await late;
            Interlocked.Decrement(ref inFlight);
            await exchange.Answer(answer);
        }
    }
}
