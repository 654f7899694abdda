namespace KvContract.Tests.Rules;

internal static class CallRules
{
    private const int FrozenClients = 6;

    public static async Task TwoRings(Scene scene)
    {
        var client = await scene.OpenOnBothRings();

        var answer = await client.Try(new { op = "put", key = scene.Prefix, value = "v" });

        Assert.True((string?)answer["outcome"] == "refused", $"the put must be refused: {answer.ToJsonString()}");
        Assert.False(client.Traffic.All.Any(exchange => exchange.HasWritten), "the put was applied");
    }

    public static async Task ReplacedRing(Scene scene)
    {
        var client = await scene.OpenWithDeadUrl(hasLiveUrl: true);
        await client.Insist(new { op = "put", key = scene.Prefix, value = "old" });

        client.Traffic.Intercept(async exchange =>
            await exchange.Answer(await exchange.Forward(scene.Rings.Other.Urls[0])));

        await client.Insist(new { op = "put", key = scene.Prefix, value = "new" });
        Assert.Equal("new", await scene.Rings.Other.Client.GetTextAsync(scene.Prefix));
    }

    /// <summary>A client that follows a new ring does so within one such call.</summary>
    public static async Task KeptRing(Scene scene)
    {
        var client = await scene.Open();
        await client.Insist(new { op = "put", key = scene.Prefix, value = "old" });

        client.Traffic.Intercept(async exchange =>
            await exchange.Answer(await exchange.Forward(scene.Rings.Other.Urls[0])));
        var answer = await client.Try(new { op = "get", key = scene.Prefix });
        client.Traffic.Heal();

        Assert.True((string?)answer["outcome"] == "unavailable", $"the get must fail: {answer.ToJsonString()}");
        Assert.Equal("old", await client.Insist(new { op = "get", key = scene.Prefix }));
    }

    /// <summary>It has several clients, since a timer that fires at the thaw may come before the write.</summary>
    public static async Task Freeze(Scene scene, Rule rule)
    {
        var process = scene.StartOwnDriver();
        var clients = new List<Client>();
        while (clients.Count < FrozenClients)
            clients.Add(await scene.OpenIn(process));
        await Task.WhenAll(clients.Select(client => client.Do(Add(client))));
        process.Pause();
        foreach (var client in clients)
            client.Traffic.ForgetConnections();
        await Scene.LetPass(TimeSpan.FromMilliseconds(rule.FrozenMs));

        var writes = clients.Select(client => client.Do(Add(client))).ToList();
        process.Resume();

        Assert.All(await Task.WhenAll(writes), sum => Assert.Equal("2", sum));

        static object Add(Client client) => new { op = "add", key = client.Name, by = 1 };
    }

    /// <summary>With two URLs, the client also asks for their rings. After a failure, it may probe the node.</summary>
    public static async Task UserAgent(Scene scene, Rule rule)
    {
        var client = await scene.Open(urls: 2);
        var get = new { op = "get", key = scene.Prefix };
        client.Traffic.InterceptOnce(
            exchange => exchange.Mentions(scene.Prefix), exchange => exchange.Answer(Message.Response(502, [], "")));

        await client.Do(get);
        await client.Try(new { op = "batch", operations = new[] { get } });
        await client.Do(new { op = "lock", key = scene.Prefix, wait = false }, rule.Lock);
        await client.Do(new { op = "unlock" });
        await client.Do(new { op = "watch", prefix = scene.Prefix });
        await Eventually.Holds(() => client.Traffic.All.Any(exchange => exchange.IsStream), "the watch's request");

        var nameless = client.Traffic.All.FirstOrDefault(each => each.Request.Header("User-Agent") is null or "");
        Assert.True(nameless is null, $"this request has no User-Agent: {nameless}");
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
