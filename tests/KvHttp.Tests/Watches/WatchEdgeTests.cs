namespace KvHttp.Tests.Watches;

/// <summary>The limits of a watch's request: at each, and one past it.</summary>
public sealed class WatchEdgeTests
{
    [Theory]
    [InlineData("seen=none&id=")]
    [InlineData("prefix=")]
    public async Task A_key_or_prefix_has_at_most_1024_bytes_however_long_its_encoding_is(string query)
    {
        await using var listener = await Listener.StartAsync();
        listener.Front.Answer = _ => new NotEnoughReplicas(2, 1, 3, OutcomeUnknown: false, "b and c are down");
        var longest = $"/v0/watch?{query}{Uri.EscapeDataString(new string('ü', 512))}";

        Assert.Equal(504, (await listener.SendAsync("GET", longest)).Status);
        Assert.Equal(400, (await listener.SendAsync("GET", longest + "k")).Status);
        Assert.Equal(1024, Assert.Single(listener.Front.Requests).Key.Utf8.Length);
    }

    [Theory]
    [InlineData(-1, 400)]
    [InlineData(0, 304)]
    [InlineData(7000, 304)]
    [InlineData(7001, 400)]
    public async Task A_wait_lies_between_zero_and_the_configured_maximum(int wait, int status)
    {
        await using var listener =
            await Listener.StartAsync(Listener.Settings with { MaxWatchWait = TimeSpan.FromSeconds(7) });
        listener.Front.Answer = _ => new Unchanged();

        Assert.Equal(status, (await listener.SendAsync("GET", $"/v0/watch?id=k&seen=none&wait={wait}")).Status);
    }
}
