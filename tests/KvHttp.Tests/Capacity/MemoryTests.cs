namespace KvHttp.Tests.Capacity;

public class MemoryTests
{
    private const int Size = 1 << 20;
    private const int Start = MemoryBudget.SmallValue + 1;
    private const string Target = "/v0/entity?id=k";

    private static readonly string Value = new('v', Size);
    private static readonly string Head =
        Listener.Request("PUT", Target + "&timeout=100", null, $"Content-Length: {Size}") + Value[..Start];

    /// <summary>Room for one such value and its copies.</summary>
    private readonly MemoryBudget _budget = new(8 * Size);

    [Fact]
    public async Task A_large_body_is_refused_at_its_start_and_the_connection_still_serves_small_ones()
    {
        await using var listener = await StartAsync();
        using var taken = Fill();
        using var client = await listener.ConnectAsync();

        await client.SendAsync(Head);
        var refused = await client.ReadAsync();
        await client.SendAsync(Value[Start..] + Listener.Request("PUT", Target, "small"));

        Assert.Equal((503, "1"), (refused.Status, refused["Retry-After"]));
        Assert.Equal("not-applied", refused.Problem().GetProperty("outcome").GetString());
        Assert.Equal(201, (await client.ReadAsync()).Status);
        Assert.Single(listener.Front.Requests);
    }

    [Fact]
    public async Task A_chunked_body_and_a_range_are_refused_too()
    {
        await using var listener = await StartAsync();
        using var taken = Fill();
        using var client = await listener.ConnectAsync();

        await client.SendAsync(
            Listener.Request("PUT", Target, null, "Transfer-Encoding: chunked") + $"{Size:x}\r\n{Value}\r\n0\r\n\r\n");

        Assert.Equal(503, (await client.ReadAsync()).Status);
        Assert.Equal(503, (await listener.SendAsync("GET", "/v0/entities?start=a")).Status);
        Assert.Empty(listener.Front.Requests);
    }

    [Fact]
    public async Task A_slow_sender_loses_its_memory_when_others_are_refused()
    {
        await using var listener = await StartAsync();
        using var client = await listener.ConnectAsync();
        await client.SendAsync(Head + "v");

        await CrowdOutAsync();

        Assert.Equal(503, (await client.ReadAsync()).Status);
        Assert.Equal(201, (await listener.SendAsync("PUT", Target, Value)).Status);
    }

    [Fact]
    public async Task A_slow_reader_loses_its_memory_when_others_are_refused()
    {
        await using var listener = await StartAsync();
        listener.Front.Answer = request =>
        {
            request.Memory!.Resize(4 * Size);
            return new Found(Entry.Put(request.Key, KvMessages.Version.Of(1, 0, 0), new byte[16 * Size]), 2, 3);
        };
        using var client = await listener.ConnectAsync();
        await client.SendAsync(Listener.Request("GET", Target));

        await CrowdOutAsync();

        Assert.Equal(0, _budget.Used);
    }

    private Task<Listener> StartAsync() => Listener.StartAsync(
        Listener.Settings with
        {
            SlowTransfer = TimeSpan.FromMilliseconds(20),
            RangePageTimeout = TimeSpan.FromMilliseconds(100),
            MinDataRate = 0,
        },
        node => node with { Memory = _budget });

    private MemoryLease Fill()
    {
        var lease = _budget.Lease();
        Assert.True(lease.TryGrowTo(5 * Size));
        return lease;
    }

    private async Task CrowdOutAsync()
    {
        await Eventually.Holds(() => _budget.Used > 0, "the transfer is charged");
        using var other = _budget.Lease();
        await Eventually.Holds(() => other.TryGrowTo(4 * Size), "the transfer gives way", Eventually.Soon);
    }
}
