namespace KvContract.Tests.Rules.Sharing;

/// <summary>No call waits for another, or ends with it.</summary>
internal static class WaitingRules
{
    /// <summary>More requests than a client has places for.</summary>
    private const int Stuck = 4;

    private const int MostRounds = 20;

    public static async Task SlowKey(Scene scene, string op)
    {
        var client = await scene.Open();
        var calls = await KeyCall.Seed(scene, op, 3);
        var (slow, quick, later) = (calls[0], calls[1], calls[2]);
        using var held = await HeldBatch.Of(client, slow, quick);
        var lines = await held.Run();

        await held.Send(lines.Where(line => !slow.IsIn(line)));

        await quick.MustEnd(client, held.Answers[1], "ok");
        await later.MustEnd(client, client.BeginInCompany(later)[0], "ok");
        Assert.False(held.Answers[0].IsCompleted, "the slow call has ended without its result");
        await held.Send(lines.Where(slow.IsIn));
        await slow.MustEnd(client, held.Answers[0], "ok");
    }

    public static async Task SlowLoneKeys(Scene scene, string op)
    {
        var client = await scene.Open();
        var calls = await KeyCall.Seed(scene, op, Stuck + 1);
        var quick = calls[^1];
        client.Traffic.Intercept(exchange => exchange.Mentions(quick.Key) ? exchange.Pass() : exchange.Hang());

        foreach (var slow in calls[..^1])
        {
            _ = client.Try(slow);
            await Eventually.Holds(() => client.Traffic.All.Any(each => each.Mentions(slow.Key)), "a slow request");
        }

        await quick.MustEnd(client, client.Try(quick), "ok");
    }

    /// <summary>Each call is either sent to the node that hangs, as it might have been alone, or succeeds.</summary>
    public static async Task HungNode(Scene scene, string op)
    {
        var client = await scene.Open(urls: 2);
        await client.Do(new KeyCall("get", "warm-up"));
        var hung = client.Proxies[0];
        client.Traffic.Intercept(exchange => exchange.Proxy == hung ? exchange.Hang() : exchange.Pass());
        var hanging = client.Traffic.All.Where(each => each.Proxy == hung && each.Mentions(scene.Prefix));

        for (var round = 0; round < MostRounds; round++)
        {
            var wasStuck = hanging.Count() >= Stuck;
            KeyCall[] calls = [.. "abcde".Select(name => new KeyCall(op, $"{scene.Prefix}{op}{round}{name}"))];
            var begun = calls.Zip(client.Begin(calls)).ToList();
            await Eventually.Holds(
                () => begun.All(call => call.Second.IsCompleted || hanging.Any(each => each.Mentions(call.First.Key))),
                "the sending of all calls");
            var served = await JoiningRules.AllSucceed(begun.Select(call => call.Second).Where(one => one.IsCompleted));
            if (wasStuck && served.Length > 0)
                return;
        }

        Assert.Fail($"in {MostRounds} rounds, no call has succeeded while {Stuck} requests were hanging");
    }

    public static async Task CancelledEarly(Scene scene, string op)
    {
        var client = await scene.Open();
        var calls = await KeyCall.Seed(scene, op, 3);
        calls[1] = calls[1] with { Signal = "early" };

        var answers = client.BeginInCompany([.. calls, new { op = "cancel", signal = "early" }]);

        await calls[0].MustEnd(client, answers[0], "ok");
        await calls[2].MustEnd(client, answers[2], "ok");
        if (client.Traffic.All.Any(exchange => exchange.Mentions(calls[1].Key)))
            throw new NoCompanyException("the cancelled call was sent");
        await calls[1].MustEnd(client, answers[1], "cancelled", applied: 0);
        Company.MustHaveShared(client, calls[0].Key, calls[2].Key);
    }

    public static async Task CancelledLate(Scene scene, string op)
    {
        var client = await scene.Open();
        var calls = await KeyCall.Seed(scene, op, 2);
        calls[0] = calls[0] with { Signal = "late" };
        using var held = await HeldBatch.Of(client, calls);

        await client.Do(new { op = "cancel", signal = "late" });

        await calls[0].MustEnd(client, held.Answers[0], "cancelled", applied: 0);
        await held.Exchange.Pass();
        await calls[1].MustEnd(client, held.Answers[1], "ok");
        Assert.Single(client.Traffic.All, exchange => exchange.Mentions(scene.Prefix));
    }
}
