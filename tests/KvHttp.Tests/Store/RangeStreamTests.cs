namespace KvHttp.Tests.Store;

/// <summary>Clients and ranges that are slow, or end early.</summary>
public sealed class RangeStreamTests
{
    private const int ChunkSize = 256 * 1024;

    private static readonly string Request = Listener.Request("GET", "/v0/entities?start=a");

    [Fact]
    public async Task A_client_that_does_not_read_costs_a_few_chunks_and_gets_the_rest_when_it_reads()
    {
        const int Chunks = 400;
        var range = new ScriptedRange(Forever().Take(Chunks));
        await using var listener = await StartAsync(range);
        using var client = await listener.ConnectAsync();

        await client.SendAsync(Request);
        Assert.Equal(200, (await client.ReadAsync()).Status);
        var asked = await StandstillAsync(range);

        // The operating system may buffer several megabytes between the two sockets.
        Assert.InRange(asked, 1, Chunks / 4);
        for (var chunk = 0; chunk < Chunks; chunk++)
            Assert.Equal(ChunkSize, (await client.ReadChunkAsync())!.Length);
        Assert.Null(await client.ReadChunkAsync());
    }

    [Fact]
    public async Task A_disconnect_ends_the_range()
    {
        var range = new ScriptedRange(Forever());
        await using var listener = await StartAsync(range);
        var client = await listener.ConnectAsync();
        await client.SendAsync(Request);
        Assert.Equal(200, (await client.ReadAsync()).Status);
        await client.ReadChunkAsync();

        client.Reset();

        await range.Ended.Task.WaitAsync(Eventually.Patience);
        var asked = range.Asked;
        Assert.Equal(asked, await StandstillAsync(range));
    }

    [Fact]
    public async Task A_client_that_reads_nothing_for_too_long_is_cut_off()
    {
        var range = new ScriptedRange(Forever());
        var time = new FakeTimeProvider();
        await using var listener =
            await StartAsync(range, Listener.Settings with { TimeProvider = time, MinDataRate = 0 });
        using var client = await listener.ConnectAsync();

        await client.SendAsync(Request);

        Assert.Equal(200, (await client.ReadAsync()).Status);
        await Eventually.Holds(
            () =>
            {
                time.Advance(Listener.Settings.RangeIdleTimeout);
                return range.Ended.Task.IsCompleted;
            },
            "the range has ended");
        await Assert.ThrowsAsync<EndOfStreamException>(client.ReadChunksAsync);
        await Eventually.Holds(
            () => listener.Log.Lines.Any(line => line.Contains("did not read a chunk", StringComparison.Ordinal)),
            "the log says why");
    }

    [Fact]
    public async Task A_range_that_fails_midway_is_cut_off_and_never_looks_complete()
    {
        var range = new ScriptedRange([Chunk("a"), Chunk("b"), new Unavailable("the disk broke", TimeSpan.Zero)]);
        await using var listener = await StartAsync(range);
        using var client = await listener.ConnectAsync();

        await client.SendAsync(Listener.Request("GET", "/v0/entities?start=a&token=secret"));

        Assert.Equal(200, (await client.ReadAsync()).Status);
        await Assert.ThrowsAsync<EndOfStreamException>(client.ReadChunksAsync);
        await range.Ended.Task.WaitAsync(Eventually.Patience);
        await Eventually.Holds(
            () => listener.Log.Lines.Any(line => line.Contains("the disk broke", StringComparison.Ordinal)),
            "the log says why");
        Assert.Contains("The range ?start=a was cut off", string.Concat(listener.Log.Lines));
    }

    [Fact]
    public async Task A_range_that_falls_silent_is_cut_off()
    {
        var range = new ScriptedRange([Chunk("a"), null]);
        await using var listener =
            await StartAsync(range, Listener.Settings with { RangePageTimeout = TimeSpan.FromSeconds(3) });
        using var client = await listener.ConnectAsync();

        await client.SendAsync(Request);

        Assert.Equal(200, (await client.ReadAsync()).Status);
        await Assert.ThrowsAsync<EndOfStreamException>(client.ReadChunksAsync);
    }

    [Fact]
    public async Task A_stopping_listener_cuts_off_ranges_that_do_not_finish_in_time()
    {
        var range = new ScriptedRange(Forever());
        await using var listener = await StartAsync(range);
        using var client = await listener.ConnectAsync();
        await client.SendAsync(Request);
        Assert.Equal(200, (await client.ReadAsync()).Status);

        await listener.Server.StopAsync(TimeSpan.FromMilliseconds(100));

        await range.Ended.Task.WaitAsync(Eventually.Patience);
        await Assert.ThrowsAsync<EndOfStreamException>(client.ReadChunksAsync);
    }

    [Fact]
    public async Task An_unread_range_blocks_no_other_client()
    {
        await using var listener = await StartAsync(new ScriptedRange(Forever()));
        using var deaf = await listener.ConnectAsync();
        await deaf.SendAsync(Request);

        for (var i = 0; i < 20; i++)
            Assert.Equal(200, (await listener.SendAsync("GET", "/health/live")).Status);
    }

    private static Entry[] Chunk(string key) => [ScriptedRange.Entry(key, new string('v', ChunkSize - key.Length - 1))];

    private static IEnumerable<object?> Forever()
    {
        while (true)
            yield return Chunk("k");
    }

    private static async Task<Listener> StartAsync(ScriptedRange range, HttpSettings? settings = null)
    {
        var listener = await Listener.StartAsync(settings);
        listener.Front.Answer = _ => range;
        return listener;
    }

    /// <summary>Waits until requests for chunks stop, and returns their number.</summary>
    private static async Task<int> StandstillAsync(ScriptedRange range)
    {
        var before = -1;
        var since = DateTime.UtcNow;
        await Eventually.Holds(
            () =>
            {
                if (before != range.Asked)
                {
                    before = range.Asked;
                    since = DateTime.UtcNow;
                }

                return DateTime.UtcNow - since > TimeSpan.FromMilliseconds(500);
            },
            "the range stalls");
        return before;
    }
}
