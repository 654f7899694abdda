namespace KvHttp.Tests.Watches;

/// <summary>Streams whose client is stuck or gone, or whose node stops.</summary>
public sealed class StreamEndTests
{
    private static readonly TimeSpan Short = TimeSpan.FromMilliseconds(100);
    private static readonly WatchEvent[] Synced = [new WatchSynced("T")];
    private static readonly WatchEvent[] Large = [new WatchPut(ScriptedRange.Entry("k", new string('v', 1 << 20)))];

    private readonly ScriptedRange _idle = new([Synced]);
    private readonly ScriptedRange _endless = new(Enumerable.Repeat(Large, int.MaxValue));

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_client_that_leaves_frees_its_watch_without_another_event(bool isIdle)
    {
        await using var listener = await Listener.StartAsync();
        var client = await OpenAsync(listener, isIdle ? _idle : _endless);

        client.Dispose();

        await IsFreedAsync(listener);
        Assert.Empty(listener.Log.Lines);
    }

    [Fact]
    public async Task A_backup_beyond_the_limit_is_refused_until_another_has_left_and_an_ordinary_watch_is_not()
    {
        const string Target = "/v0/watch?prefix=&backup=1";
        await using var listener = await Listener.StartAsync();
        listener.Front.Answer = _ => new ScriptedRange([Synced]);
        var clients = new List<RawClient>();
        for (var backup = 0; backup < ViewRequest.MaxOpen; backup++)
        {
            clients.Add(await listener.ConnectAsync());
            await clients[^1].SendAsync(Listener.Request("GET", Target));
            Assert.Equal(200, (await clients[^1].ReadAsync()).Status);
        }

        Assert.Equal(503, (await listener.SendAsync("HEAD", Target)).Status);
        Assert.Equal(200, (await listener.SendAsync("HEAD", "/v0/watch?prefix=")).Status);

        clients.ForEach(client => client.Dispose());
        await Eventually.Holds(
            async () => (await listener.SendAsync("HEAD", Target)).Status == 200, "a backup is served again");
    }

    [Fact]
    public async Task A_client_that_does_not_read_holds_the_stream_back_and_is_cut_off()
    {
        var time = new FakeTimeProvider();
        await using var listener = await Listener.StartAsync(Listener.Settings with { TimeProvider = time });
        using var client = await OpenAsync(listener, _endless);
        await Eventually.Holds(
            () =>
            {
                time.Advance(Listener.Settings.RangeIdleTimeout);
                return !listener.Front.Cancelled.IsEmpty;
            },
            "the client is cut off", Eventually.Soon);

        await IsFreedAsync(listener);

        Assert.InRange(_endless.Asked, 1, 10);
        Assert.Contains("did not read its events", Assert.Single(listener.Log.Lines));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_slow_reader_gives_way_when_memory_is_short(bool hasValues)
    {
        WatchEvent[] deletes = [.. Enumerable.Repeat(new WatchDelete(Key.Of(new string('k', 1000))), 200)];
        var stream = hasValues ? _endless : new ScriptedRange(Enumerable.Repeat(deletes, int.MaxValue));
        var budget = new MemoryBudget(4 << 20);
        await using var listener = await Listener.StartAsync(
            Listener.Settings with { SlowTransfer = Short }, node => node with { Memory = budget });
        using var client = await OpenAsync(listener, stream);
        using var other = budget.Lease();

        Assert.False(other.TryGrowTo(2 << 20));
        await Eventually.Holds(() => other.TryGrowTo(2 << 20), "the reader has given way", Eventually.Soon);
    }

    [Fact]
    public async Task A_stopping_listener_ends_its_streams_and_does_not_wait_for_a_stuck_reader()
    {
        await using var listener = await Listener.StartAsync();
        using var reading = await OpenAsync(listener, _idle);
        using var stuck = await OpenAsync(listener, _endless);

        await listener.Server.StopAsync(TimeSpan.FromSeconds(10));

        Assert.Matches("event: end\ndata: .*the node is stopping", await reading.ReadToEndAsync());
        Assert.Empty(listener.Log.Lines);
    }

    private static async Task<RawClient> OpenAsync(Listener listener, ScriptedRange stream)
    {
        listener.Front.Answer = request =>
        {
            request.Memory!.Resize(2 << 20);
            return stream;
        };
        var client = await listener.ConnectAsync();
        await client.SendAsync(Listener.Request("GET", "/v0/watch?prefix="));
        Assert.Equal(200, (await client.ReadAsync()).Status);
        return client;
    }

    private static Task IsFreedAsync(Listener listener) => Eventually.Holds(
        () => !listener.Front.Cancelled.IsEmpty && listener.Node.Memory.Used == 0, "the watch and its memory are free",
        Eventually.Soon);
}
