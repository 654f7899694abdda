using System.Globalization;

namespace KvContract.Tests.Rules.Sharing;

/// <summary>Timeouts, and the header <c>Kv-Not-After</c>.</summary>
internal static class DeadlineRules
{
    private const string NotAfter = "Kv-Not-After";

    public static async Task TimedOut(Scene scene, string op)
    {
        var client = await scene.Open();
        var calls = await KeyCall.Seed(scene, op, 2);
        using var held = await HeldBatch.Of(client, calls);

        await held.Send((await held.Run()).Where(line => !calls[0].IsIn(line)));

        await calls[1].MustEnd(client, held.Answers[1], "ok");
        await calls[0].MustEndInDoubt(client, held.Answers[0]);
    }

    public static async Task Abandoned(Scene scene)
    {
        var client = await scene.Open();
        var put = (await KeyCall.Seed(scene, "put", 1))[0];
        using var held = await HeldBatch.Of(client, put);
        await put.MustEnd(client, held.Answers[0], "unknown", applied: 0);
        await scene.Store.PutAsync(put.Key, "newer");

        await held.Exchange.Forward();

        Assert.Equal("newer", await scene.Store.GetTextAsync(put.Key));
    }

    /// <summary>
    /// Early and late puts all wait for the check of the URLs, and so leave together with different times left.
    /// A client may send them alone for that reason.
    /// </summary>
    public static async Task Earliest(Scene scene, Rule rule)
    {
        var client = await scene.Open(urls: 2);
        var puts = await KeyCall.Seed(scene, "put", 8);
        var gap = TimeSpan.FromMilliseconds(rule.GapMs);
        var checkEnds = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        client.Traffic.Intercept(async exchange =>
        {
            await checkEnds.Task;
            await exchange.Pass();
        });

        var early = client.Begin(puts[..4]);
        await client.CatchUp();
        var earlyEnd = DateTimeOffset.UtcNow.AddMilliseconds((int)rule.Client!["timeoutMs"]!);
        await Scene.LetPass(gap);
        var late = client.Begin(puts[4..]);
        await client.CatchUp();
        checkEnds.SetResult();

        await JoiningRules.AllSucceed([.. early, .. late]);
        foreach (var batch in client.Traffic.All.Where(each => each.IsBatch && puts[..4].Any(IsIn(each))))
        {
            var excess = DateTimeOffset.FromUnixTimeMilliseconds(TimeIn(batch.Request, NotAfter)) - earlyEnd;
            Assert.True(excess < gap / 2, $"{NotAfter} is {excess.TotalMilliseconds:0} ms after a call's timeout");
        }

        static Func<KeyCall, bool> IsIn(Exchange exchange) => call => exchange.Mentions(call.Key);
    }

    /// <summary>The proxy makes the ring's time seem an hour later.</summary>
    public static async Task SlowClock(Scene scene)
    {
        const long Hour = 3_600_000;
        var client = await scene.Open();
        var puts = await KeyCall.Seed(scene, "put", 2);
        client.Traffic.Intercept(async exchange => await exchange.Answer(exchange.IsBatch
            ? Shift(await exchange.Forward(Shift(exchange.Request, NotAfter, -Hour)), "Kv-Time", Hour)
            : await exchange.Forward()));

        foreach (var put in puts)
            await put.MustEnd(client, client.BeginInCompany(put)[0], "ok");

        Company.MustHaveShared(client, puts[0].Key, puts[1].Key);
        Assert.True(
            client.Traffic.All.Any(exchange => exchange.IsBatch && exchange.Wrote(puts[1].Key)),
            "the second request has expired too, although the answer to the first told the ring's time");

        static Message Shift(Message message, string header, long by) =>
            message.With(header, $"{TimeIn(message, header) + by}");
    }

    private static long TimeIn(Message message, string header) => long.Parse(
        message.Header(header) ?? throw new InvalidOperationException($"{message.StartLine} has no {header}"),
        CultureInfo.InvariantCulture);
}
