namespace KvContract.Tests.Rules;

internal static class CallRules
{
    public static async Task TwoRings(Scene scene)
    {
        var client = await scene.OpenOnBothRings();

        var answer = await client.Try(new { op = "put", key = scene.Prefix, value = "v" });

        Assert.True((string?)answer["outcome"] == "refused", $"the put must be refused: {answer.ToJsonString()}");
        Assert.False(client.Traffic.All.Any(exchange => exchange.HasWritten), "the put was applied");
    }

    public static async Task SlowLink(Scene scene, Rule rule)
    {
        var (bytesPerSecond, puts, bytesPerPut) = rule.Link!;
        var link = new NarrowLink(bytesPerSecond);
        var client = await scene.Open();
        client.Traffic.Intercept(link.Pass);
        var value = new string('v', bytesPerPut);
        var keys = Enumerable.Range(0, puts).Select(index => scene.Prefix + index);

        var answers = await Task.WhenAll(keys.Select(key => client.Try(new { op = "put", key, value })));

        // A write that the link has delivered in time can have timed out only because this machine has stalled.
        var wasInTime = link.LongestWait.TotalMilliseconds < 0.8 * (int)rule.Client!["attemptTimeoutMs"]!;
        var failed = answers
            .Where(answer => !Client.IsOk(answer) && !(wasInTime && (string?)answer["outcome"] == "unknown")).ToList();
        Assert.True(
            failed.Count == 0,
            $"{failed.Count} of {puts} puts have failed, and the link had up to {link.LongestWait.TotalSeconds:0.0} s "
            + $"of data queued. The first: {failed.FirstOrDefault()?.ToJsonString()}");
        var stored = await scene.Store.ListKeysAsync(scene.Prefix).CountAsync();
        Assert.True(stored >= answers.Count(Client.IsOk), $"only {stored} of {puts} keys are stored");
    }

    public static async Task Conflict(Scene scene)
    {
        var key = scene.Prefix;
        var stale = await scene.Store.PutAsync(key, "old");
        await scene.Store.PutAsync(key, "kept");
        var client = await scene.Open();
        var put = new { op = "put", key, value = "new", ifVersion = $"{stale}" };

        JsonNode?[] answers =
        [
            await client.Try(put),
            await client.Try(new { op = "put", key, value = "new", ifExists = false }),
            await client.Try(new { op = "transact", operations = new[] { put } }),
            (await client.Try(new { op = "batch", operations = new[] { put } }))["value"]?[0],
        ];

        Assert.True(
            answers.All(answer => (string?)answer?["outcome"] == "conflict"),
            $"each outcome must be conflict: {JsonSerializer.Serialize(answers)}");
        Assert.Equal("kept", await scene.Store.GetTextAsync(key));
    }

    public static async Task PartlyDeleted(Scene scene)
    {
        var key = $"{scene.Prefix}a";
        await scene.Store.PutAsync(key, "v");
        var client = await scene.Open();
        var problem = Injection.ProblemOf(new(504, "partly-deleted", "unknown"), isRead: false);
        problem["deleted"] = 0;
        problem["unconfirmed"] = new JsonArray(key);
        var pages = 0;
        client.Traffic.Intercept(exchange => exchange.Mentions("DELETE /v0/keys")
            ? exchange.Answer(Interlocked.Increment(ref pages) == 1
                ? Injection.OfNode(504, problem, scene.Rings.OwnName)
                : Injection.OfNode(200, new JsonObject { ["deleted"] = 0 }, scene.Rings.OwnName))
            : exchange.Pass());

        await client.Do(new { op = "deletePrefix", prefix = scene.Prefix });

        Assert.True(await scene.Store.GetAsync(key) is null, "the unconfirmed key was not deleted");
    }
}
