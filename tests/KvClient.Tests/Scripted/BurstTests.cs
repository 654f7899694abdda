namespace Akka.Kv.Client.Tests.Scripted;

/// <summary>
/// Time stands still unless a test moves it, so a call that waited behind a silent one would never end.
/// </summary>
public sealed class BurstTests
{
    private readonly FakeTimeProvider _time = new();

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Fast_reads_and_probes_pass_a_burst_of_writes(bool isDecorated)
    {
        using var node = new ScriptedNode(request => IsRead(request) ? Reply.Value("hit", 1) : Reply.Silence);
        node.Readiness = Reply.Of(200);
        using var kv = ClientOf(places: 8, node);
        IKvClient reader = isDecorated ? new ReleasedDecorator(kv) : kv;
        _ = Task.WhenAll(Enumerable.Range(0, 100).Select(i => kv.PutAsync($"k{i}", "v")));
        await Eventually.Holds(() => node.Requests.Count == 8, "the burst takes all its places");

        var entry = await reader.GetOrFailFastAsync("cache/page").WaitAsync(Clients.Patience);
        var nodes = await reader.CheckNodesAsync().WaitAsync(Clients.Patience);

        Assert.Equal("hit", entry?.AsText());
        Assert.True(Assert.Single(nodes).IsReady);
        Assert.Equal(9, node.Requests.Count);
    }

    [Fact]
    public async Task A_burst_of_fast_reads_keeps_to_its_places_and_delays_no_other_call()
    {
        using var node = new ScriptedNode(request =>
            request.Line.Contains("cache") ? Reply.Silence : IsRead(request) ? Reply.NotFound : Reply.Created(1));
        using var kv = ClientOf(places: 2, node);
        _ = Task.WhenAll(Enumerable.Range(0, 100).Select(i => kv.GetOrFailFastAsync($"cache/{i}")));
        await Eventually.Holds(() => node.Requests.Count == 2, "the burst takes all its places");

        await kv.PutAsync("k", "v").WaitAsync(Clients.Patience);
        Assert.Null(await kv.GetAsync("k").WaitAsync(Clients.Patience));

        Assert.Equal(4, node.Requests.Count);
    }

    [Fact]
    public async Task A_lease_is_renewed_and_released_amid_bursts_of_both_kinds()
    {
        using var node = new ScriptedNode(request => request.Line.Contains("burst") ? Reply.Silence
            : request.Line.StartsWith("DELETE", StringComparison.Ordinal) ? Reply.Deleted
            : IsRead(request) ? Reply.NotFound
            : Reply.Created(1));
        using var kv = ClientOf(places: 1, node);
        var lease = await kv.AcquireLeaseAsync("lock", new() { RenewInterval = TimeSpan.FromMilliseconds(500) });
        _ = Task.WhenAll(Enumerable.Range(0, 100).Select(i => kv.PutAsync($"burst/{i}", "v")));
        _ = Task.WhenAll(Enumerable.Range(0, 100).Select(i => kv.GetOrFailFastAsync($"burst/{i}")));
        await Eventually.Holds(() => CountOf("burst") == 2, "the bursts take all their places");
        var before = CountOf("lock");

        _time.Advance(TimeSpan.FromMilliseconds(600));
        await Eventually.Holds(() => CountOf("lock") > before, "a renewal");
        await lease.ReleaseAsync().WaitAsync(Clients.Patience);

        Assert.Equal(2, CountOf("burst"));

        int CountOf(string key) => node.Requests.Count(request => request.Line.Contains(key));
    }

    [Theory]
    [InlineData("cache/", "health")]
    [InlineData("cache/user:", "health")]
    [InlineData("shop-", "health")]
    [InlineData("shop/cache/", "shop/health")]
    public async Task A_health_check_s_read_takes_turns_with_a_burst_of_cache_reads(string prefix, string probeKey)
    {
        var haveQueued = new TaskCompletionSource();
        using var node = new ScriptedNode(_ =>
        {
            haveQueued.Task.Wait();
            return Reply.NotFound;
        });
        using var kv = ClientOf(places: 1, node);
        var keys = Enumerable.Range(0, 50).Select(i => $"{prefix}{i}").Append(probeKey);

        var reads = Task.WhenAll(keys.Select(key => kv.GetOrFailFastAsync(key)));
        haveQueued.SetResult();
        await reads.WaitAsync(Clients.Patience);

        Assert.Equal(51, node.Requests.Count);
        Assert.Equal(2, node.Requests.Single(request => request.Line.Contains("health")).Index);
    }

    private static bool IsRead(Received request) => request.Line.StartsWith("GET", StringComparison.Ordinal);

    private KvClient ClientOf(int places, ScriptedNode node)
    {
        var options = Clients.OptionsFor(node);
        options.MaxRequestsPerNode = places;
        options.TimeProvider = _time;
        return new(options);
    }
}
