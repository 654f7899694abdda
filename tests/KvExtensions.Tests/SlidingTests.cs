using System.Globalization;
using System.Net;
using System.Web;
using Microsoft.Extensions.Caching.Distributed;

namespace KvExtensions.Tests;

/// <summary>Only the application's clock moves here, so the store never drops an entry.</summary>
[Collection(nameof(SharedRing))]
public sealed class SlidingTests : IDisposable
{
    private const int WritesToCreate = 1;

    private static readonly DistributedCacheEntryOptions Sliding = new() { SlidingExpiration = Minutes(100) };

    private readonly Application _app;
    private readonly Application _other;

    public SlidingTests(SharedRing ring)
    {
        var prefix = SharedRing.NewPrefix();
        _app = new(ring.Configure, services => services.AddKvDistributedCache(prefix));
        _other = new(ring.Configure, services => services.AddKvDistributedCache(prefix));
    }

    public void Dispose()
    {
        _app.Dispose();
        _other.Dispose();
    }

    [Fact]
    public async Task An_entry_outlives_each_access_by_its_window_and_at_most_a_tenth_more_with_few_writes()
    {
        var expiry = TrackExpiry();
        await _app.Cache.SetStringAsync("k", "v", Sliding);
        for (var access = 0; access < 40; access++)
        {
            _app.Time.Advance(Minutes(3));
            if (access % 3 == 0)
                await _app.Cache.RefreshAsync("k");
            else
                Assert.Equal("v", await _app.Cache.GetStringAsync("k"));
            Assert.InRange(expiry() - _app.Time.GetUtcNow(), Minutes(100), Minutes(110));
        }

        Assert.Equal(WritesToCreate + 10, _app.Wire.Writes);
    }

    [Fact]
    public async Task A_renewal_sends_no_value_and_another_instance_goes_by_it()
    {
        await SetEntryThatIsDue();
        _other.Time.Advance(Minutes(50));
        var sent = new List<string>();
        _app.Wire.Always = async (request, send) =>
        {
            if (Interceptor.IsWrite(request))
                sent.Add($"{request.Method} {request.Content?.Headers.ContentLength ?? 0}");
            return await send();
        };

        // The other instance learns the ring's clock from a renewal of its own.
        await _other.Cache.RefreshAsync("k");
        for (var access = 0; access < 2; access++)
        {
            await _app.Cache.RefreshAsync("k");
            await _other.Cache.RefreshAsync("k");
        }

        Assert.Equal("PATCH 0", Assert.Single(sent));
        Assert.Equal(WritesToCreate + 1, _other.Wire.Writes);
        Assert.Equal("old", await _other.Cache.GetStringAsync("k"));
    }

    [Theory]
    [InlineData(HttpStatusCode.BadRequest, """{"type":"urn:akka-kv:problem:bad-parameter","parameter":"add"}""")]
    [InlineData(HttpStatusCode.MethodNotAllowed, """{"type":"urn:akka-kv:problem:method-not-allowed"}""")]
    public async Task Without_PATCH_the_whole_entry_is_written(HttpStatusCode status, string problem)
    {
        await SetEntryThatIsDue();
        var expiry = TrackExpiry();
        var track = _app.Wire.Always!;
        _app.Wire.Always = (request, send) => request.Method == HttpMethod.Patch
            ? Task.FromResult(new HttpResponseMessage(status) { Content = new StringContent(problem) })
            : track(request, send);

        await _app.Cache.RefreshAsync("k");
        var writes = _app.Wire.Writes;

        Assert.Equal(Minutes(110), expiry() - _app.Time.GetUtcNow());
        Assert.Equal("old", await _app.Cache.GetStringAsync("k"));
        Assert.Equal(writes, _app.Wire.Writes);
    }

    [Fact]
    public async Task Sliding_stops_at_the_absolute_expiration()
    {
        var expiry = TrackExpiry();
        var limit = _app.Time.GetUtcNow() + Minutes(150);
        await _app.Cache.SetAsync("k", [1], new() { SlidingExpiration = Minutes(100), AbsoluteExpiration = limit });
        foreach (var minutes in new[] { 60, 60, 29 })
        {
            _app.Time.Advance(Minutes(minutes));
            Assert.NotNull(await _app.Cache.GetAsync("k"));
            Assert.Equal(limit, expiry());
        }

        _app.Time.Advance(Minutes(1));
        Assert.Null(await _app.Cache.GetAsync("k"));
        Assert.Equal(WritesToCreate + 1, _app.Wire.Writes);
    }

    [Theory]
    [InlineData("new")]
    [InlineData(null)]
    public async Task A_refresh_does_not_undo_a_write_that_overtakes_it(string? value)
    {
        await SetEntryThatIsDue();
        _app.Wire.BeforeNextWrite(
            () => value is null ? _other.Cache.RemoveAsync("k") : _other.Cache.SetStringAsync("k", value));
        await _app.Cache.RefreshAsync("k");

        Assert.Equal(1, _app.Wire.Writes);
        Assert.Equal(value, await _other.Cache.GetStringAsync("k"));
    }

    [Theory]
    [InlineData("new")]
    [InlineData(null)]
    public async Task A_write_is_not_lost_to_a_refresh_that_overtakes_it(string? value)
    {
        await SetEntryThatIsDue();
        _other.Wire.BeforeNextWrite(() => _app.Cache.RefreshAsync("k"));
        await (value is null ? _other.Cache.RemoveAsync("k") : _other.Cache.SetStringAsync("k", value));

        Assert.Equal(1, _app.Wire.Writes);
        Assert.Equal(value, await _app.Cache.GetStringAsync("k"));
    }

    [Fact]
    public async Task A_failed_renewal_fails_a_refresh_but_not_a_get()
    {
        await SetEntryThatIsDue();
        _app.Wire.Always = (request, send) =>
            Interceptor.IsWrite(request) ? Interceptor.Refuse() : send();

        Assert.Equal("old", await _app.Cache.GetStringAsync("k"));
        Assert.Contains(_app.Log, line => line.Contains("could not be renewed"));
        await Assert.ThrowsAsync<KvRefusedException>(() => _app.Cache.RefreshAsync("k"));
    }

    [Fact]
    public async Task Readers_share_a_renewal_that_hangs_and_do_not_wait_for_it()
    {
        await SetEntryThatIsDue();
        var release = new TaskCompletionSource();
        _app.Wire.BeforeNextWrite(() => release.Task);
        var reads = Task.WhenAll(Enumerable.Range(0, 8).Select(_ => _app.Cache.GetStringAsync("k")));
        await Eventually.Holds(
            () =>
            {
                _app.Time.Advance(TimeSpan.FromSeconds(1));
                return reads.IsCompleted;
            },
            "the reads end");

        Assert.All(await reads, value => Assert.Equal("old", value));
        Assert.Equal(1, _app.Wire.Writes);
        release.SetResult();
        await _app.Cache.RefreshAsync("k");
    }

    private static TimeSpan Minutes(int count) => TimeSpan.FromMinutes(count);

    private async Task SetEntryThatIsDue()
    {
        await _other.Cache.SetStringAsync("k", "old", Sliding);
        _app.Time.Advance(Minutes(50));
    }

    /// <returns>When the ttl of the last applied write ends, by the application's clock.</returns>
    private Func<DateTimeOffset> TrackExpiry()
    {
        DateTimeOffset expiry = default;
        _app.Wire.Always = async (request, send) =>
        {
            var answer = await send();
            var ttl = HttpUtility.ParseQueryString(request.RequestUri!.Query)["ttl"];
            if (answer.StatusCode is HttpStatusCode.Created or HttpStatusCode.NoContent)
                expiry = _app.Time.GetUtcNow().AddMilliseconds(long.Parse(ttl![..^2], CultureInfo.InvariantCulture));
            return answer;
        };
        return () => expiry;
    }
}
