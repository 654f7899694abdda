using System.Globalization;

namespace KvContract.Tests.Rules;

internal static class LockRules
{
    private const int RenewalsToSee = 3;

    /// <summary>The lock goes to the rival and back. It lasts an hour, so only a release frees it.</summary>
    public static async Task Exclusion(Scene scene, Rule rule, Driver rival)
    {
        var holder = await scene.Open();
        var waiter = await scene.Open(other: rival);
        var token = TokenOf(await holder.Do(Lock(scene, wait: false), rule.Lock));
        for (var turn = 0; turn < 2; turn++)
        {
            var stolen = await waiter.Do(Lock(scene, wait: false), rule.Lock);
            Assert.True(stolen is null, $"{waiter.Name} has got the lock while {holder.Name} held it");
            var asked = waiter.Traffic.All.Count();
            var waiting = waiter.Do(Lock(scene, wait: true), rule.Lock);
            await Eventually.Holds(() => waiter.Traffic.All.Skip(asked).Any() || waiting.IsCompleted, "the waiter");
            Assert.False(waiting.IsCompleted, $"{waiter.Name} has not waited for {holder.Name}");

            await holder.Do(new { op = "unlock" });

            var next = TokenOf(await waiting);
            Assert.True(next > token, $"the fencing token has gone from {token} to {next}");
            token = next;
            (holder, waiter) = (waiter, holder);
        }

        await holder.Do(new { op = "unlock" });
        Assert.True(await scene.Store.GetAsync(scene.Prefix) is null, "the release has left the key");
    }

    public static async Task HungNode(Scene scene, Rule rule)
    {
        var holder = await scene.Open(urls: 2);
        await holder.Do(Lock(scene, wait: true), rule.Lock);
        Exchange? hung = null;

        holder.Traffic.InterceptNode(exchange => !exchange.IsGet, exchange =>
        {
            Interlocked.CompareExchange(ref hung, exchange, null);
            return exchange.Hang();
        });

        await Eventually.Holds(
            () => holder.HasLostLock
                || holder.Traffic.All.SkipWhile(each => each != hung).Count(each => each.HasWritten) >= RenewalsToSee,
            "renewals through the other node");
        Assert.False(holder.HasLostLock, "the lock was lost");
    }

    public static async Task FullLink(Scene scene, Rule rule)
    {
        var holder = await scene.Open(rule.Burst!.Urls);
        await holder.Insist(Lock(scene, wait: true), rule.Lock);
        holder.Traffic.Intercept(new NarrowLink(rule.Burst.BytesPerSecond).Pass);

        await BurstRules.Put(holder, rule.Burst, $"{scene.Prefix}upload");

        Assert.False(holder.HasLostLock, "the lock was lost");
    }

    public static async Task CutOff(Scene scene, Rule rule)
    {
        var holder = await scene.Open();
        var next = await scene.Open();
        await holder.Insist(Lock(scene, wait: true), rule.Lock);

        holder.Traffic.Intercept(exchange => exchange.Hang());
        await next.Insist(Lock(scene, wait: true), rule.Lock);

        Assert.True(holder.HasLostLock, "another client has the lock, and the first holder has not been told");
    }

    public static async Task Taken(Scene scene, Rule rule)
    {
        var holder = await scene.Open();
        await holder.Do(Lock(scene, wait: true), rule.Lock);

        await scene.Store.PutAsync(scene.Prefix, "another's");

        await Eventually.Holds(() => holder.HasLostLock, "the event 'lost'");
        await holder.Do(new { op = "unlock" });
        Assert.Equal("another's", await scene.Store.GetTextAsync(scene.Prefix));
    }

    public static async Task LostAnswer(Scene scene, Rule rule)
    {
        var holder = await scene.Open();
        holder.Traffic.InterceptOnce(exchange => !exchange.IsGet, exchange => exchange.Forward());

        TokenOf(await holder.Do(Lock(scene, wait: false), rule.Lock));

        await holder.Do(new { op = "unlock" });
        Assert.True(await scene.Store.GetAsync(scene.Prefix) is null, "the release has left the key");
    }

    public static object Lock(Scene scene, bool wait) => new { op = "lock", key = scene.Prefix, wait };

    private static ulong TokenOf(string? value)
    {
        Assert.True(value is not null, "the client has not got a lock that no other client holds");
        return ulong.Parse(value, CultureInfo.InvariantCulture);
    }
}
