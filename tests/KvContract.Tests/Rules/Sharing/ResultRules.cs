using static KvContract.Tests.Rules.Sharing.JoiningRules;

namespace KvContract.Tests.Rules.Sharing;

/// <summary>What each call makes of the answer to a shared request.</summary>
internal static class ResultRules
{
    /// <summary>Twice as long as a key may be.</summary>
    private const int TooManyKeyBytes = 2048;

    public static async Task OwnResults(Scene scene)
    {
        var client = await scene.Open();
        var writes = await KeyCall.Seed(scene, "put", 4);
        writes[1] = writes[1] with { Value = "" };
        writes[2] = writes[2] with { Value = "\"ü\"\n" };
        writes[3] = new("delete", writes[3].Key);

        await InReverse(writes);
        var reads = await InReverse([.. writes.Select(write => new KeyCall("get", write.Key))]);

        Assert.Equal(writes.Select(write => write.Value), reads.Select(answer => (string?)answer["value"]));

        async Task<JsonNode[]> InReverse(KeyCall[] calls)
        {
            using var held = await HeldBatch.Of(client, calls);
            await held.Send((await held.Run()).Reverse());
            await held.Exchange.EndChunks();
            return await AllSucceed(held.Answers);
        }
    }

    /// <summary>The node gets only the last of the puts, and the proxy makes up a failure for each other.</summary>
    public static async Task OwnErrors(Scene scene)
    {
        var client = await scene.Open();
        var puts = await KeyCall.Seed(scene, "put", 4);
        MadeUpAnswer[] failures =
        [
            new(504, "not-enough-replicas", "unknown"), new(504, "not-enough-replicas", "not-applied"),
            new(503, "unavailable", "not-applied"),
        ];
        using var held = await HeldBatch.Of(client, puts);
        var failureByKey = puts.Zip(failures).ToDictionary(pair => pair.First.Key, pair => pair.Second);

        await held.Exchange.Answer(await Injection.FailSome(held.Exchange, failureByKey));

        await puts[0].MustEnd(client, held.Answers[0], "unknown", applied: 0);
        held.Dispose();
        foreach (var (put, answer) in puts.Zip(held.Answers).Skip(1))
            await put.MustEnd(client, answer, "ok");
    }

    public static async Task ForbiddenKey(Scene scene, string op)
    {
        var client = await scene.Open();
        var calls = await KeyCall.Seed(scene, op, 3);
        var problem = Injection.ProblemOf(new(403, "forbidden"), isRead: op == "get");
        var refusal = Injection.OfNode(403, problem, scene.Rings.OwnName);
        client.Traffic.Intercept(each => each.Mentions(calls[1].Key) ? each.Answer(refusal) : each.Pass());

        await calls[1].MustEnd(client, OthersSucceed(client, calls), "refused", applied: 0);
        Company.MustHaveShared(client, calls[1].Key);
    }

    public static async Task InvalidKey(Scene scene, string op)
    {
        var calls = await KeyCall.Seed(scene, op, 3);
        calls[1] = calls[1] with { Key = calls[1].Key.PadRight(TooManyKeyBytes, 'x') };

        var answer = await OthersSucceed(await scene.Open(), calls);

        // A client may also check the key itself, and throw its language's exception for a wrong argument.
        Assert.True((string?)answer["outcome"] is "refused" or "crashed", $"it must fail: {answer.ToJsonString()}");
    }

    public static async Task LargeValues(Scene scene, Rule rule)
    {
        var client = await scene.Open();
        var gets = await KeyCall.Seed(scene, "get", rule.Burst!.Calls);
        var value = rule.Burst.Value;
        foreach (var get in gets)
            await scene.Store.PutAsync(get.Key, value);

        var answers = await AllSucceed(client.BeginInCompany(gets));

        Assert.True(answers.All(answer => (string?)answer["value"] == value), "a get has returned another value");
        Company.MustHaveShared(client, [.. gets.Select(get => get.Key)]);
    }

    /// <summary>The client gets one result, and half of the next.</summary>
    public static async Task MissingLines(Scene scene, string op, bool endsProperly)
    {
        var client = await scene.Open();
        var calls = await KeyCall.Seed(scene, op, 3);
        using var held = await HeldBatch.Of(client, calls);
        var lines = await held.Run();
        var second = lines.Single(calls[1].IsIn);

        await held.Send([lines.Single(calls[0].IsIn), endsProperly ? "" : second[..(second.Length / 2)]]);
        await calls[0].MustEnd(client, held.Answers[0], "ok");
        if (endsProperly)
            await held.Exchange.EndChunks();
        held.Dispose();

        await calls[1].MustEndInDoubt(client, held.Answers[1]);
        await calls[2].MustEndInDoubt(client, held.Answers[2]);
    }

    public static async Task WholeAnswer(Scene scene, string op)
    {
        var client = await scene.Open();
        var calls = await KeyCall.Seed(scene, op, 3);
        using var held = await HeldBatch.Of(client, calls);

        await held.Exchange.Answer(await held.Exchange.Forward(held.Exchange.Request.With("Accept", "*/*")));

        foreach (var (call, answer) in calls.Zip(held.Answers))
            await call.MustEnd(client, answer, "ok");
        Assert.Single(client.Traffic.All, exchange => exchange.Mentions(scene.Prefix));
    }

    /// <returns>The answer for the second of the three calls.</returns>
    private static async Task<JsonNode> OthersSucceed(Client client, KeyCall[] calls)
    {
        var answers = client.BeginInCompany(calls);

        await calls[0].MustEnd(client, answers[0], "ok");
        await calls[2].MustEnd(client, answers[2], "ok");
        Company.MustHaveShared(client, calls[0].Key, calls[2].Key);
        return await answers[1];
    }
}
