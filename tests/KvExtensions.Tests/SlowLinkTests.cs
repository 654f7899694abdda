using Microsoft.Extensions.Caching.Distributed;

namespace KvExtensions.Tests;

[Collection(nameof(SharedRing))]
public sealed class SlowLinkTests(SharedRing ring)
{
    /// <summary>Each upload takes 1.4 s. A small value has to miss one window to find that out.</summary>
    [Theory]
    [InlineData(700_000, 500_000, 2)]
    [InlineData(56_000, 40_000, 3)]
    public async Task Values_that_take_over_a_second_are_sent_once_and_in_order(int size, int rate, int uploads)
    {
        var prefix = SharedRing.NewPrefix();
        using var link = new SlowLink(ring, rate);
        using var app = new Application(link.Configure, services => services.AddKvDistributedCache(prefix));
        using var other = new Application(ring.Configure, services => services.AddKvDistributedCache(prefix));

        await Task.WhenAll(app.Cache.SetAsync("k", new byte[size]), app.Cache.SetAsync("k", new byte[size + 1]));

        Assert.Equal(uploads, link.Uploaded / size);
        Assert.Equal(size + 1, (await other.Cache.GetAsync("k"))?.Length);
    }

    [Fact]
    public async Task A_large_write_that_is_lost_does_no_harm_after_its_longer_window()
    {
        using var app = new Application(
            options =>
            {
                ring.Configure(options);
                options.AttemptTimeout = TimeSpan.FromSeconds(4);
            },
            services => services.AddKvDistributedCache(SharedRing.NewPrefix()));
        var lost = app.Wire.LoseNextWrite();
        await app.Cache.SetAsync("k", new byte[100_000]);
        await app.Cache.SetStringAsync("k", "later");

        using var http = app.Get<IHttpClientFactory>().CreateClient(KvClient.HttpClientName);
        using var answer = await http.SendAsync(await lost);

        Assert.True(answer.Headers.Contains("Kv-Version-Time"));
        Assert.Equal("later", await app.Cache.GetStringAsync("k"));
    }
}
