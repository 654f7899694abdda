using KvHttp.Tests.OpenApi;

namespace KvHttp.Tests.Responses;

/// <summary>The response headers that control HTTP caches.</summary>
public sealed class CacheTests : IAsyncLifetime
{
    private Listener _listener = null!;

    public async Task InitializeAsync() => _listener = await Listener.StartAsync();

    public async Task DisposeAsync() => await _listener.DisposeAsync();

    public static IEnumerable<object[]> Answers => ApiDescription.Answers
        .Where(answer => answer.Status != "default" && answer.Path is not ("/" or "/openapi/v1.json"))
        .Select(answer => new object[] { answer.Method, answer.Path, answer.Status, answer.Problem });

    [Theory]
    [MemberData(nameof(Answers))]
    public async Task No_store_response_may_be_cached(string method, string path, string status, string problem) =>
        Assert.Equal("no-store", (await Provocation.ProvokeAsync(method, path, status, problem))["Cache-Control"]);

    [Theory]
    [InlineData("GET /v0/entity?id=k HTTP/9.9\r\n\r\n")]
    [InlineData("POST /v0/entity?id=k HTTP/1.1\r\nHost: kv\r\nContent-Length: 0\r\n\r\n")]
    [InlineData("GET /nowhere HTTP/1.1\r\nHost: kv\r\n\r\n")]
    public async Task No_response_outside_the_store_may_be_cached_either(string request)
    {
        using var client = await _listener.ConnectAsync();
        await client.SendAsync(request);

        Assert.Equal("no-store", (await client.ReadAsync())["Cache-Control"]);
    }

    [Theory]
    [InlineData(-1_500, -2)]
    [InlineData(0, 0)]
    [InlineData(90_000, 0)]
    public async Task Last_Modified_is_never_later_than_Date(int aheadMs, int seconds)
    {
        var clock = new FakeTimeProvider(DateTimeOffset.FromUnixTimeSeconds(1_000_000_000));
        await using var listener = await Listener.StartAsync(Listener.Settings with { TimeProvider = clock });
        listener.Front.Answer = _ => new Written(Version.Of(1_000_000_000_000 + aheadMs, 0, 1), 2, 3);

        var answer = await listener.SendAsync("PUT", "/v0/entity?id=k", "v");

        Assert.Equal("Sun, 09 Sep 2001 01:46:40 GMT", answer["Date"]);
        Assert.Equal(clock.GetUtcNow().AddSeconds(seconds).ToString("r"), answer["Last-Modified"]);
    }
}
