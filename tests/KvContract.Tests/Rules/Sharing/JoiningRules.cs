namespace KvContract.Tests.Rules.Sharing;

/// <summary>Which calls share a request.</summary>
internal static class JoiningRules
{
    /// <summary>A byte more than a put that may share.</summary>
    private const int LargeBytes = 2049;

    public static async Task Off(Scene scene)
    {
        var client = await scene.Open();
        KeyCall[] calls = [.. await KeyCall.Seed(scene, "get", 8), .. await KeyCall.Seed(scene, "put", 8)];

        await AllSucceed(client.BeginInCompany(calls));

        Assert.DoesNotContain(client.Traffic.All, exchange => exchange.IsBatch);
    }

    public static async Task Lone(Scene scene)
    {
        var client = await scene.Open();
        string[] ops = ["put", "get", "put", "get", "delete", "get"];

        foreach (var op in ops)
            await client.Do(new KeyCall(op, scene.Prefix));

        Assert.Equal(
            ops.Select(op => $"{op.ToUpperInvariant()} /v0/entity"),
            client.Traffic.All.Where(each => each.Mentions(scene.Prefix))
                .Select(each => each.Request.StartLine.Split('?')[0]));
    }

    public static async Task Apart(Scene scene, Rule rule)
    {
        var client = await scene.Open();
        var apart = $"{scene.Prefix}apart";
        var (get, put) = (new KeyCall("get", $"{scene.Prefix}get"), new KeyCall("put", $"{scene.Prefix}put"));
        await scene.Store.PutAsync($"{apart}Present", "v");

        await AllSucceed(client.BeginInCompany(
            get,
            put,
            new { op = "put", key = $"{apart}Absent", value = "v", ifExists = false },
            new { op = "delete", key = $"{apart}Present", ifExists = true },
            new { op = "put", key = $"{apart}Large", value = new string('v', LargeBytes) },
            new { op = "add", key = $"{apart}Counter", by = 1 },
            new { op = "lock", key = $"{apart}Lock", wait = false, ttlMs = (int)rule.Lock!["ttlMs"]! }));

        Assert.DoesNotContain(client.Traffic.All, exchange => exchange.IsBatch && exchange.Mentions(apart));
        Company.MustHaveShared(client, get.Key, put.Key);
    }

    public static async Task Fresh(Scene scene)
    {
        var client = await scene.Open();
        var get = (await KeyCall.Seed(scene, "get", 1))[0];
        using var held = await HeldBatch.Of(client, get);
        var lines = await held.Run();
        await scene.Store.PutAsync(get.Key, KeyCall.New);

        var later = client.BeginInCompany(get)[0];
        await client.CatchUp();
        await held.Send(lines);

        await get.MustEnd(client, held.Answers[0], "ok");
        Assert.Equal(KeyCall.New, (string?)(await later)["value"]);
    }

    public static async Task RepeatedKey(Scene scene)
    {
        var client = await scene.Open();
        var put = new KeyCall("put", scene.Prefix);
        var get = new KeyCall("get", scene.Prefix);

        await AllSucceed(client.BeginInCompany(put, put, put));
        var reads = await AllSucceed(client.BeginInCompany(get, get, get));

        Assert.All(reads, answer => Assert.Equal(KeyCall.New, (string?)answer["value"]));
        Assert.Equal(3, client.Traffic.All.Count(exchange => exchange.Wrote(scene.Prefix)));
        // A node would refuse a batch that names the key twice, and the calls would have to be sent again.
        Assert.Equal(6, client.Traffic.All.Count(exchange => exchange.Mentions(scene.Prefix)));
        var batches = client.Traffic.All.Where(each => each.IsBatch && each.Mentions(scene.Prefix));
        if (!batches.Any())
            throw new NoCompanyException("no call for the key has shared a request");
    }

    public static async Task<JsonNode[]> AllSucceed(IEnumerable<Task<JsonNode>> answering)
    {
        var answers = await Task.WhenAll(answering);
        var failed = answers.FirstOrDefault(answer => !Client.IsOk(answer));
        Assert.True(failed is null, $"a call has failed: {failed?.ToJsonString()}");
        return answers;
    }
}
