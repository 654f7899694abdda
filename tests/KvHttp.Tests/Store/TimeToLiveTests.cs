namespace KvHttp.Tests.Store;

public sealed class TimeToLiveTests
{
    private const long Now = 1_700_000_000_123;

    [Theory]
    [InlineData("", null)]
    [InlineData("&ttl=0", null)]
    [InlineData("&ttl=1ms", Now + 1)]
    [InlineData("&ttl=86400000ms", Now + 86_400_000)]
    [InlineData("&ttl=9223372036854775807ms", null)]
    public async Task A_ttl_becomes_an_absolute_time_and_one_that_overflows_never_expires(string query, long? expiresAt)
    {
        var clock = new FakeTimeProvider(DateTimeOffset.FromUnixTimeMilliseconds(Now));
        await using var listener = await Listener.StartAsync(Listener.Settings with { TimeProvider = clock });

        await listener.SendAsync("PUT", "/v0/entity?id=k" + query, "v");

        Assert.Equal(expiresAt, listener.OnlyRequest<PutEntity>().ExpiresAt);
    }

    [Theory]
    [InlineData("", null)]
    [InlineData("&ttl=0", null)]
    [InlineData("&ttl=600000ms", 600_000L)]
    public async Task The_coordinator_also_gets_the_ttl_itself(string query, long? timeToLive)
    {
        await using var listener = await Listener.StartAsync();

        await listener.SendAsync("PUT", "/v0/entity?id=k" + query, "v");

        Assert.Equal(timeToLive, listener.OnlyRequest<PutEntity>().TimeToLive);
    }
}
