using Microsoft.Extensions.Caching.Distributed;

namespace KvExtensions.Tests;

[Collection(nameof(SharedRing))]
public sealed class CacheUnderStressTests(SharedRing ring)
{
    [Fact]
    public async Task A_burst_of_synchronous_calls_does_not_starve_the_thread_pool()
    {
        const int Calls = 500;
        using var app = new Application(ring.Configure, all => all.AddKvDistributedCache(SharedRing.NewPrefix()));
        await app.Cache.SetStringAsync("k", "v");
        var started = 0;
        var allHaveStarted = new TaskCompletionSource();
        app.Wire.Always = async (_, send) =>
        {
            await allHaveStarted.Task;
            return await send();
        };

        var values = await Task.WhenAll(Enumerable.Range(0, Calls).Select(_ => Task.Run(() =>
        {
            if (Interlocked.Increment(ref started) == Calls)
                allHaveStarted.SetResult();
            return app.Cache.GetString("k");
        }))).WaitAsync(Eventually.Patience);

        Assert.All(values, value => Assert.Equal("v", value));
        ThreadPool.GetMinThreads(out var minimum, out _);
        Assert.True(minimum < Calls, $"The pool's minimum stays at {minimum}");
    }

    [Fact]
    public async Task While_the_ring_is_down_a_call_tries_each_node_once_and_the_cache_returns_with_the_ring()
    {
        using var app = new Application(
            options =>
            {
                ring.Configure(options);
                (options.Timeout, options.AttemptTimeout) = (TimeSpan.FromHours(1), TimeSpan.FromSeconds(5));
            },
            all => all.AddKvDistributedCache(SharedRing.NewPrefix()));
        var attempts = 0;
        app.Wire.Always = (request, _) =>
        {
            Interlocked.Add(ref attempts, request.RequestUri!.AbsolutePath == "/v0/entity" ? 1 : 0);
            throw new IOException("Connection refused");
        };
        await Assert.ThrowsAsync<KvUnavailableException>(() => app.Cache.GetAsync("k").WaitAsync(Eventually.Patience));
        attempts = 0;

        await Assert.ThrowsAsync<KvUnavailableException>(() => app.Cache.GetAsync("k"));
        await Assert.ThrowsAsync<KvUnavailableException>(() => app.Cache.SetStringAsync("k", "v"));
        await Assert.ThrowsAsync<KvUnavailableException>(() => app.Cache.RemoveAsync("k"));

        Assert.InRange(attempts, 1, 3 * ring.Urls.Count);
        app.Wire.Always = null;
        await Eventually.Holds(
            async () => await Record.ExceptionAsync(() => app.Cache.GetAsync("k")) is null, "it is back");
    }
}
