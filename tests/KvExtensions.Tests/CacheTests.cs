using System.Buffers;
using Microsoft.Extensions.Caching.Distributed;
using Microsoft.Extensions.Options;

namespace KvExtensions.Tests;

[Collection(nameof(SharedRing))]
public sealed class CacheTests : IDisposable
{
    private readonly string _prefix = SharedRing.NewPrefix();
    private readonly SharedRing _ring;
    private readonly Application _app;

    public CacheTests(SharedRing ring) =>
        (_ring, _app) = (ring, new(ring.Configure, services => services.AddKvDistributedCache(_prefix)));

    private IDistributedCache Cache => _app.Cache;

    public void Dispose() => _app.Dispose();

    [Fact]
    public void A_value_is_set_replaced_and_removed()
    {
        Assert.Null(Cache.Get("k"));
        Cache.Refresh("k");
        Cache.Remove("k");
        Cache.Set("k", [1, 2]);
        Assert.Equal([1, 2], Cache.Get("k"));
        Cache.Set("k", []);
        Assert.Empty(Cache.Get("k")!);
        Cache.Remove("k");
        Assert.Null(Cache.Get("k"));
    }

    [Fact]
    public void Buffers_hold_the_same_values_as_arrays()
    {
        var cache = Assert.IsAssignableFrom<IBufferDistributedCache>(Cache);
        var read = new ArrayBufferWriter<byte>();
        Assert.False(cache.TryGet("k", read));
        cache.Set("k", new ReadOnlySequence<byte>([0, 1, 2, 3], 1, 2), new());
        Assert.True(cache.TryGet("k", read));
        Assert.Equal([1, 2], read.WrittenSpan.ToArray());
        Assert.Equal([1, 2], cache.Get("k"));
    }

    [Fact]
    public async Task Every_string_is_a_key_of_its_own()
    {
        var room = 1024 - _prefix.Length;
        await Cache.SetStringAsync(new('x', 5000), "long");
        var hashed = (await _ring.Client.ListKeysAsync(_prefix).SingleAsync()).Key[_prefix.Length..];
        string[] keys =
        [
            hashed, "", "a", "A", "a\0\n &+%/../", "\ud800", "\ud801", "\ufffd", new('x', room), new('x', room + 1),
            new('é', room), new('x', 5001),
        ];
        foreach (var (index, key) in keys.Index())
            await Cache.SetStringAsync(key, $"{index}");

        foreach (var (index, key) in keys.Index())
            Assert.Equal($"{index}", await Cache.GetStringAsync(key));
        Assert.Equal("long", await Cache.GetStringAsync(new('x', 5000)));
        Assert.NotNull(await _ring.Client.GetAsync(_prefix + new string('x', room)));
    }

    [Fact]
    public async Task A_value_that_the_cache_did_not_write_is_a_logged_miss_and_can_be_replaced()
    {
        await _ring.Client.PutAsync(_prefix + "k", new string('x', 100));
        Assert.Null(await Cache.GetAsync("k"));
        Assert.Contains(_app.Log, line => line.Contains("is not a cache entry"));
        await Cache.SetStringAsync("k", "v");
        Assert.Equal("v", await Cache.GetStringAsync("k"));
    }

    [Fact]
    public async Task The_earlier_of_two_absolute_expirations_counts()
    {
        var soon = TimeSpan.FromHours(1);
        var late = TimeSpan.FromHours(2);
        var now = _app.Time.GetUtcNow();
        await Cache.SetAsync(
            "a", [1], new() { AbsoluteExpiration = now + soon, AbsoluteExpirationRelativeToNow = late });
        await Cache.SetAsync(
            "b", [1], new() { AbsoluteExpiration = now + late, AbsoluteExpirationRelativeToNow = soon });
        _app.Time.Advance(soon - TimeSpan.FromMilliseconds(1));
        Assert.All([Cache.Get("a"), Cache.Get("b")], Assert.NotNull);
        _app.Time.Advance(TimeSpan.FromMilliseconds(1));
        Assert.All([Cache.Get("a"), Cache.Get("b")], Assert.Null);
    }

    [Fact]
    public async Task The_store_drops_entries_that_expire_and_keeps_the_others()
    {
        var brief = TimeSpan.FromMilliseconds(50);
        await Cache.SetAsync("absolute", [1], new() { AbsoluteExpiration = _app.Time.GetUtcNow() + brief });
        await Cache.SetAsync("relative", [1], new() { AbsoluteExpirationRelativeToNow = brief });
        await Cache.SetAsync("sliding", [1], new() { SlidingExpiration = brief });
        await Cache.SetAsync("forever", [1]);
        await Cache.SetAsync("longest", [1], new()
        {
            SlidingExpiration = TimeSpan.MaxValue,
            AbsoluteExpirationRelativeToNow = TimeSpan.MaxValue,
        });

        await Eventually.Holds(async () => await _ring.Client.ListKeysAsync(_prefix).CountAsync() == 2, "three expire");
        Assert.All([Cache.Get("forever"), Cache.Get("longest")], Assert.NotNull);
    }

    [Fact]
    public async Task Bad_input_gets_an_error_that_names_the_cause()
    {
        var past = await Assert.ThrowsAsync<ArgumentOutOfRangeException>(
            () => Cache.SetAsync("k", [1], new() { AbsoluteExpiration = _app.Time.GetUtcNow() }));
        Assert.Contains("future", past.Message);
        var large = await Assert.ThrowsAsync<KvRefusedException>(() => Cache.SetAsync("k", new byte[1 << 20]));
        Assert.Equal("value-too-large", large.ProblemType);

        using var wrong = new Application(_ring.Configure, all => all.AddKvDistributedCache(new string('p', 960)));
        Assert.Contains("959 bytes", Assert.Throws<OptionsValidationException>(() => wrong.Cache).Message);
        using var bare = new ServiceCollection().AddKvDistributedCache().BuildServiceProvider();
        Assert.Contains(
            "AddKvClient", Assert.Throws<InvalidOperationException>(bare.GetService<IDistributedCache>).Message);
    }
}
