using System.Text;
using Microsoft.Extensions.Caching.Distributed;
using Microsoft.Extensions.Caching.StackExchangeRedis;
using Xunit.Abstractions;

namespace KvExtensions.Tests.BesideRedis;

/// <summary>Runs in real time, since Redis has no other. <c>KV_CACHE_SEED</c> gives it another seed.</summary>
[Collection(nameof(SharedRing))]
public sealed class RedisComparisonTests(SharedRing ring, ITestOutputHelper output)
{
    private const int MostRounds = 4;
    private const int LeastOfEachEvidence = 10;

    private readonly int _seed = LongRun.Number("KV_CACHE_SEED", 1);

    [Fact, Needs(Need.Redis)]
    public Task The_same_random_calls_get_the_same_answers_as_from_Redis() => Run(ring.Configure, TimeSpan.Zero);

    /// <summary>Redis keeps its right clock and its quick link, so its answers are still the ones to match.</summary>
    [Fact, Needs(Need.Redis)]
    public async Task The_answers_are_the_same_with_clocks_that_differ_and_over_a_slow_link()
    {
        using var link = new SlowLink(ring, bytesPerSecond: 500_000);
        await Run(link.Configure, TimeSpan.FromSeconds(15));
    }

    /// <param name="skew">One application's clock is ahead by this much, and the other's is behind.</param>
    private async Task Run(Action<KvClientOptions> client, TimeSpan skew)
    {
        using var server = new RedisServer();
        await server.WaitUntilReady();
        var random = new Random(_seed);
        var reads = new List<Evidence?>();

        // A wrong answer fails at once. Only a round in which stalls left too little to judge is followed by another.
        for (var round = 0; round < MostRounds && !IsEnough(reads); round++)
        {
            reads = await RunRound(server, random, client, skew);
            output.WriteLine(Summary(reads));
        }

        Assert.True(IsEnough(reads), $"too few reads could be judged in each of {MostRounds} rounds: {Summary(reads)}");
    }

    private static bool IsEnough(List<Evidence?> reads) =>
        reads.Count(read => read is not null) > reads.Count / 2
        && Enum.GetValues<Evidence>().All(kind => reads.Count(read => read == kind) >= LeastOfEachEvidence);

    private static string Summary(List<Evidence?> reads) => string.Join(
        ", ", reads.GroupBy(read => read?.ToString() ?? "not judged").Select(kind => $"{kind.Key}: {kind.Count()}"));

    /// <returns>What each read has shown; null unless both caches had to give the same answer.</returns>
    private async Task<List<Evidence?>> RunRound(
        RedisServer server, Random random, Action<KvClientOptions> client, TimeSpan skew)
    {
        var prefix = SharedRing.NewPrefix();
        using var one = NewApplication(client, prefix, skew);
        using var other = NewApplication(client, prefix, -skew);
        using var redis = new RedisCache(
            new RedisCacheOptions { Configuration = server.ConnectionString, InstanceName = prefix });
        Instance[] ours = [new(one.Cache, skew), new(other.Cache, -skew)];
        // Until it has connected, RedisCache keeps no order.
        foreach (var cache in new[] { one.Cache, other.Cache, redis })
            Assert.Null(await cache.GetAsync("connect"));

        var scripts = Script.Keys.Select(_ => Script.Draw(random)).ToList();
        var reads = await Task.WhenAll(scripts.Select((script, key) => RunKey(key, script, ours, redis)));
        return [.. reads.SelectMany(ofKey => ofKey)];
    }

    private static Application NewApplication(Action<KvClientOptions> client, string prefix, TimeSpan skew) =>
        new(client, all => all.AddSingleton<TimeProvider>(new ShiftedTime(skew)).AddKvDistributedCache(prefix));

    private async Task<List<Evidence?>> RunKey(
        int key, List<CacheCall[]> script, Instance[] ours, IBufferDistributedCache redis)
    {
        var (ourModel, redisModel) = (new KeyModel(isRedis: false), new KeyModel(isRedis: true));
        var history = new StringBuilder($"seed {_seed}, Script.Keys[{key}]:\n");
        var reads = new List<Evidence?>();
        // The keys start one after the other, so that their bursts do not wait for each other.
        using var ticks = new PeriodicTimer(Script.Tick * (key + 1) / Script.Keys.Count);
        await ticks.WaitForNextTickAsync();
        ticks.Period = Script.Tick;
        foreach (var (tick, calls) in script.Index())
        {
            await ticks.WaitForNextTickAsync();
            if (calls.Length == 0)
                continue;
            // Two applications take turns, so what one of them remembers of a key is often out of date.
            var (cache, skew) = ours[tick / 2 % 2];
            var bursts = await Task.WhenAll(
                Burst.Send((IBufferDistributedCache)cache, Script.Keys[key], calls, skew),
                Burst.Send(redis, Script.Keys[key], calls, TimeSpan.Zero));
            var ofOurs = ourModel.Follow(bursts[0]);
            var ofRedis = redisModel.Follow(bursts[1]);
            var isOursRight = Judge("Akka.Kv", bursts[0], ofOurs, history);
            var isRedisRight = Judge("Redis", bursts[1], ofRedis, history);
            Assert.True(isOursRight && isRedisRight, history.ToString());
            reads.AddRange(
                from index in Enumerable.Range(0, calls.Length)
                where calls[index].Verb == Verb.Get
                select Compare(ofOurs[index], ofRedis[index]));
        }

        return reads;
    }

    /// <summary>Each cache has answered as expected, so equal expectations are equal answers.</summary>
    private static Evidence? Compare(Expectation ours, Expectation redis) =>
        ours.Answer is not null && ours.Answer == redis.Answer ? ours.Shows : null;

    private static bool Judge(string cache, Burst burst, Expectation[] expected, StringBuilder history)
    {
        history.AppendLine($"{cache}, from {burst.Start % 1000:F3} to {burst.End % 1000:F3} s");
        var isRight = true;
        foreach (var (call, answer, expectation) in burst.Calls.Zip(burst.Answers, expected))
        {
            var isWrong = expectation.Answer is not null && expectation.Answer != answer;
            var remark = isWrong ? $"  <-- {cache} is WRONG: the model says {expectation.Answer}" : "";
            history.AppendLine($"    {call}: {answer}{remark}");
            isRight &= !isWrong;
        }

        return isRight;
    }

    private sealed record Instance(IDistributedCache Cache, TimeSpan Skew);
}
