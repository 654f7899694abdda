using Akka.Kv.Client;
using KvTesting.Needs;
using Microsoft.Extensions.Caching.Distributed;
using Microsoft.Extensions.DependencyInjection;

namespace KvBench.Caching;

/// <summary>Our distributed cache, the client below it, and Microsoft's cache on Redis, in turn.</summary>
internal sealed class CacheBenchmark(DataSet data, int callers, TimeSpan turn, TimeSpan warmUpLimit, int rounds)
{
    private const string NoRedis = "Redis is not measured: there is no redis-server (apt install redis-server).\n";

    public async Task<string> Run()
    {
        await using var ring = new NodeRing();
        await using var redis = Programs.Redis is null ? null : new RedisRing();
        if (redis is null)
            Console.Write(NoRedis);
        await ring.Start();
        var requests = new RequestCounter();
        await using var services = ServicesOf(ring, requests);
        var (put, get) = Loads(
            "PUT", "GET", ring, CacheClient.Of(services.GetRequiredService<KvClient>()), () => requests.Count);
        var (set, cacheGet) = Loads(
            "Set", "Get", ring, CacheClient.Of(services.GetRequiredService<IDistributedCache>()), () => requests.Count);
        List<CacheLoad> writes = [put, set], reads = [get, cacheGet];
        if (redis is not null)
        {
            await redis.Start();
            var (redisSet, redisGet) = Loads("Set, Redis", "Get, Redis", redis, redis.Connect(0), () => redis.Commands);
            writes.Add(redisSet);
            reads.Add(redisGet);
        }

        Console.WriteLine("filling");
        foreach (var load in writes)
            await load.Fill(data);
        List<CacheLoad> loads = [.. writes, .. reads];
        await Measure(loads);
        return $"{CacheTables.Figures(loads)}\n{CacheTables.Ratios((set, put), (cacheGet, get))}"
            + $"\n{WarmUpReport.ToMarkdown(loads.Select(load => load.Ring).Distinct())}"
            + (redis is null ? $"\n{NoRedis}" : "");
    }

    private static ServiceProvider ServicesOf(NodeRing ring, RequestCounter requests)
    {
        var services = new ServiceCollection();
        string[] urls = [.. ring.Nodes.Select(node => node.Url.AbsoluteUri)];
        services.AddKvClient(urls).AddHttpMessageHandler(requests.NewHandler);
        return services.AddKvDistributedCache().BuildServiceProvider();
    }

    private (CacheLoad Write, CacheLoad Read) Loads(
        string write, string read, Ring ring, IStoreClient client, Func<long> sent)
    {
        return (Load(write, data.Puts), Load(read, data.Gets));

        CacheLoad Load(string name, Workload load) => new(name, ring, client, load with { Callers = callers }, sent);
    }

    private async Task Measure(List<CacheLoad> loads)
    {
        foreach (var ofRing in loads.GroupBy(load => load.Ring))
            await ofRing.Key.WarmUntilLevel(ofRing.ToList(), (load, length) => load.WarmUp(length), warmUpLimit);
        for (var round = 1; round <= rounds; round++)
        {
            Console.WriteLine($"round {round} of {rounds}");
            foreach (var load in loads)
                await load.Measure(turn);
        }
    }
}
