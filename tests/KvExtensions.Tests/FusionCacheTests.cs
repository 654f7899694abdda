using System.Text.Json;
using ZiggyCreatures.Caching.Fusion;
using ZiggyCreatures.Caching.Fusion.Events;
using ZiggyCreatures.Caching.Fusion.Serialization.SystemTextJson;

namespace KvExtensions.Tests;

/// <summary>Each instance has a memory cache of its own and no backplane, so they share only the store.</summary>
[Collection(nameof(SharedRing))]
public sealed class FusionCacheTests(SharedRing ring) : IDisposable
{
    private readonly string _prefix = SharedRing.NewPrefix();
    private readonly Stack<IDisposable> _owned = new();

    public void Dispose()
    {
        foreach (var owned in _owned)
            owned.Dispose();
    }

    [Fact]
    public async Task A_second_instance_sees_a_fill()
    {
        Assert.Equal("first", await Fill(NewInstance(), "key", "first"));

        Assert.Equal("first", await Fill(NewInstance(), "key", "second"));
        Assert.Equal("first", NewInstance().GetOrDefault<string>("key"));
    }

    [Theory]
    [InlineData(null, false)]
    [InlineData(null, true)]
    [InlineData("new", false)]
    [InlineData("new", true)]
    public async Task A_remove_or_a_set_right_after_a_fill_holds(string? next, bool inBackground)
    {
        var writer = NewInstance(options => options.AllowBackgroundDistributedCacheOperations = inBackground);
        var keys = Enumerable.Range(0, 20).Select(number => $"key{number}").ToList();
        var writes = 0;
        writer.Events.Distributed.Set += Count;
        writer.Events.Distributed.Remove += Count;

        foreach (var key in keys)
        {
            Assert.Equal("old", await Fill(writer, key, "old"));
            if (next is null)
                await writer.RemoveAsync(key);
            else
                await writer.SetAsync(key, next);
        }

        await Eventually.Holds(() => Volatile.Read(ref writes) >= 2 * keys.Count, "the end of both writes of each key");
        var reader = NewInstance();
        foreach (var key in keys)
            Assert.Equal(next, await reader.GetOrDefaultAsync<string>(key));

        // FusionCache has entries of its own, for tags.
        void Count(object? sender, FusionCacheEntryEventArgs write)
        {
            if (keys.Contains(write.Key))
                Interlocked.Increment(ref writes);
        }
    }

    [Fact]
    public async Task With_fail_safe_a_second_instance_serves_an_expired_value_while_the_source_fails()
    {
        await Fill(NewInstance(FailSafe), "key", "stale");
        var second = NewInstance(FailSafe);
        var hasFailed = false;

        await Eventually.Holds(
            async () =>
            {
                Assert.Equal("stale", await second.GetOrSetAsync<string>("key", (_, _) => Fail()));
                return hasFailed;
            },
            "the value expires, and the source is asked");

        Assert.Equal("fresh", await Fill(NewInstance(FailSafe), "key", "fresh"));

        Task<string> Fail()
        {
            hasFailed = true;
            return Task.FromException<string>(new IOException("The source is down"));
        }

        static void FailSafe(FusionCacheEntryOptions options)
        {
            options.Duration = TimeSpan.FromMilliseconds(100);
            options.IsFailSafeEnabled = true;
            options.FailSafeMaxDuration = TimeSpan.FromHours(1);
        }
    }

    [Fact]
    public async Task A_tag_that_one_instance_removes_ends_only_its_entries_for_the_others()
    {
        var first = NewInstance();
        await first.SetAsync("apple", "old", tags: ["fruit", "red"]);
        await first.SetAsync("pear", "old", tags: ["fruit"]);
        Assert.Equal("old", await NewInstance().GetOrDefaultAsync<string>("apple"));

        await NewInstance().RemoveByTagAsync("red");

        var reader = NewInstance();
        Assert.Null(await reader.GetOrDefaultAsync<string>("apple"));
        Assert.Equal("old", await reader.GetOrDefaultAsync<string>("pear"));
    }

    private static async Task<string> Fill(IFusionCache cache, string key, string value) =>
        await cache.GetOrSetAsync<string>(key, (_, _) => Task.FromResult(value));

    private IFusionCache NewInstance(Action<FusionCacheEntryOptions>? configure = null)
    {
        // FusionCache gives expirations as dates of the system's clock.
        var app = new Application(
            ring.Configure, services => services.AddSingleton(TimeProvider.System).AddKvDistributedCache(_prefix));
        _owned.Push(app);
        var options = new FusionCacheOptions();
        options.DefaultEntryOptions.Duration = TimeSpan.FromHours(1);
        options.DefaultEntryOptions.ReThrowDistributedCacheExceptions = true;
        options.TagsDefaultEntryOptions.ReThrowDistributedCacheExceptions = true;
        options.TagsDefaultEntryOptions.AllowBackgroundDistributedCacheOperations = false;
        configure?.Invoke(options.DefaultEntryOptions);
        var cache = new FusionCache(options);
        _owned.Push(cache);
        return cache.SetupDistributedCache(
            app.Cache, new FusionCacheSystemTextJsonSerializer(JsonSerializerOptions.Default));
    }
}
