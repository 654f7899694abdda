using Microsoft.Extensions.Caching.Hybrid;

namespace KvExtensions.Tests;

/// <summary>ASP.NET Core's own code in two web instances, on three nodes. One test, since rings are slow.</summary>
[Needs(Need.Time)]
public sealed class OutageTests
{
    private const int Browsers = 4;

    private static readonly HybridCacheEntryOptions Shared = new() { Flags = HybridCacheEntryFlags.DisableLocalCache };

    private int _rounds;
    private volatile bool _isOver;

    [Fact]
    public async Task Sessions_caches_and_settings_go_on_while_a_node_is_killed_and_health_follows_the_ring()
    {
        using var ring = await Cluster.Start(3);
        using var store = new KvClient(
            new KvClientOptions { Timeout = Eventually.Patience }.WithNodes(ring[0].Url.AbsoluteUri));
        await store.UpdateTextAsync("config/Shop/Title", _ => "before");
        await using var one = await WebShop.Start(ring);
        await using var two = await WebShop.Start(ring);
        WebShop[] shops = [one, two];
        Assert.All(shops, shop => Assert.Equal("before", shop.Title));
        await Eventually.Holds(async () => await one.Health() == HealthStatus.Healthy, "the ring is healthy");
        await one.Cache.SetAsync("tagged", false, tags: ["prices"]);

        await KillUnderLoad(ring[2], shops);

        Assert.NotEmpty(await store.ListKeysAsync("data-protection/").ToListAsync());
        await one.Cache.RemoveByTagAsync("prices");
        Assert.Single(await store.ListKeysAsync("cache/").ToListAsync(), entry => entry.Key.EndsWith("prices"));
        // The read that makes HybridCache fetch a tag compares it with the time of the read, and so may miss it.
        await two.Cache.GetOrCreateAsync("tagged", _ => new ValueTask<bool>(true), Shared);
        Assert.True(await two.Cache.GetOrCreateAsync("tagged", _ => new ValueTask<bool>(true), Shared));
        await store.UpdateTextAsync("config/Shop/Title", _ => "after");
        await Eventually.Holds(() => shops.All(shop => shop.Title == "after"), "both instances reload");
        Assert.Equal(HealthStatus.Degraded, await one.Health());

        await ring[1].Kill();
        Assert.Equal(HealthStatus.Unhealthy, await HealthOf(ring));
        Assert.All(shops, shop => Assert.Equal(("after", 0), (shop.Title, shop.Errors.Count)));
    }

    private static async Task<HealthStatus> HealthOf(Cluster ring)
    {
        using var app = new Application(
            options => options.WithNodes(ring.Nodes.Select(node => node.Url.AbsoluteUri)).Timeout =
                TimeSpan.FromSeconds(1),
            services => services.AddHealthChecks().AddKv());
        return (await app.Get<HealthCheckService>().CheckHealthAsync()).Status;
    }

    /// <summary>At least one write is applied by the victim and never answered. Others are cut off by chance.</summary>
    private async Task KillUnderLoad(Node victim, WebShop[] shops)
    {
        Task[] load = [.. Enumerable.Range(0, Browsers).Select(_ => Browse(shops)), UseHybridCache(shops)];
        await Rounds(50, load);
        var kill = new Lazy<Task>(victim.Kill);
        shops[0].Wire.Always = async (request, send) =>
        {
            var answer = await send();
            if (!Interceptor.IsWrite(request) || request.RequestUri!.Port != victim.HttpPort)
                return answer;
            answer.Dispose();
            await kill.Value;
            throw new IOException("The node died before its answer");
        };
        await Eventually.Holds(() => !victim.IsRunning || load.Any(task => task.IsFaulted), "a write meets the victim");
        await Rounds(100, load);
        _isOver = true;
        await Task.WhenAll(load);
    }

    private Task Rounds(int count, Task[] load)
    {
        var goal = Volatile.Read(ref _rounds) + count;
        return Eventually.Holds(
            () => _rounds >= goal || load.Any(task => task.IsFaulted), $"{count} more rounds are done");
    }

    private async Task Browse(WebShop[] shops)
    {
        using var browser = new HttpClient();
        for (var visit = 1; !_isOver; visit++)
        {
            Assert.Equal($"{visit}", await browser.GetStringAsync(shops[visit % 2].Url));
            Interlocked.Increment(ref _rounds);
        }
    }

    private async Task UseHybridCache(WebShop[] shops)
    {
        for (var round = 0; !_isOver; round++)
        {
            var writer = shops[round % 2].Cache;
            var reader = shops[(round + 1) % 2].Cache;
            var key = $"price/{round}";
            await writer.SetAsync(key, round);
            Assert.Equal(round, await reader.GetOrCreateAsync(key, _ => new ValueTask<int>(-1), Shared));
            await reader.RemoveAsync(key);
            Assert.Equal(-1, await writer.GetOrCreateAsync(key, _ => new ValueTask<int>(-1), Shared));
            Interlocked.Increment(ref _rounds);
        }
    }
}
