namespace Akka.Kv.Client.Tests.Scripted;

public sealed class CrowdTests
{
    private readonly FakeTimeProvider _time = new();

    [Fact]
    public async Task Ten_thousand_calls_at_once_share_a_few_connections()
    {
        using var node = new ScriptedNode(Reply.Created(1));
        using var kv = Clients.Of(node);

        await Task.WhenAll(Enumerable.Range(0, 10_000).Select(i => kv.PutAsync($"k{i}", "v")));

        Assert.Equal(10_000, node.Requests.Count);
        Assert.InRange(node.Connections, 1, 128);
    }

    [Fact]
    public async Task Time_in_a_queue_that_moves_does_not_count_towards_the_deadline()
    {
        var haveQueued = new TaskCompletionSource();
        using var node = new ScriptedNode(_ =>
        {
            haveQueued.Task.Wait();
            _time.Advance(Clients.Patience / 4);
            return Reply.Created(1);
        });
        using var kv = ClientOf(places: 1, node);

        var calls = Task.WhenAll(Enumerable.Range(0, 20).Select(i => kv.PutAsync($"k{i}", "v")));
        haveQueued.SetResult();
        await calls.WaitAsync(Clients.Patience);

        Assert.Equal(20, node.Requests.Count);
    }

    [Fact]
    public async Task A_queue_that_stands_is_left_at_a_cancellation_or_the_deadline_with_nothing_sent()
    {
        using var node = new ScriptedNode(Reply.Silence, Reply.Created(1));
        using var kv = ClientOf(places: 1, node);
        using var cancellation = new CancellationTokenSource();
        Task sent = kv.PutAsync("k", "sent"), queued = kv.PutAsync("k", "queued");
        var cancelled = kv.PutAsync("k", "cancelled", cancellationToken: cancellation.Token);
        await Eventually.Holds(() => node.Requests.Count == 1, "the first request");

        await cancellation.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => cancelled);
        _time.Advance(Clients.Patience);

        await Assert.ThrowsAsync<KvOutcomeUnknownException>(() => sent);
        await Assert.ThrowsAsync<KvUnavailableException>(() => queued);
        await kv.PutAsync("k", "later");
        Assert.Equal(["sent", "later"], node.Requests.Select(request => request.Body));
    }

    [Fact]
    public async Task The_queue_of_a_node_that_hangs_moves_to_another()
    {
        using ScriptedNode hung = new(Reply.Silence), healthy = new(Reply.NotFound);
        using var kv = ClientOf(places: 1, hung, healthy);
        var calls = Enumerable.Range(0, 20).Select(i => kv.GetAsync($"k{i}")).ToList();
        await Eventually.Holds(
            () => calls.Count(call => call.IsCompleted) == 10 && hung.Requests.Count == 1, "one half");

        _time.Advance(Clients.Patience / 2);

        await Task.WhenAll(calls).WaitAsync(Clients.Patience);
        Assert.Single(hung.Requests);
    }

    [Fact]
    public async Task After_a_timeout_the_other_idle_connections_are_not_tried()
    {
        var dead = 0;
        using var node = new ScriptedNode(request => request.Connection <= dead ? Reply.Silence : Reply.Created(1));
        using var kv = ClientOf(places: 8, node);
        while (node.Requests.DistinctBy(request => request.Connection).Count() < 4)
            await Task.WhenAll(Enumerable.Range(0, 100).Select(_ => kv.PutAsync("k", "v")));
        dead = int.MaxValue;
        var lost = kv.PutAsync("k", "lost");
        await Eventually.Holds(() => node.Requests[^1].Body == "lost", "the request");

        _time.Advance(Clients.Patience / 2);
        await Assert.ThrowsAsync<KvOutcomeUnknownException>(() => lost);
        dead = node.Requests.Max(request => request.Connection);

        await kv.PutAsync("k", "next").WaitAsync(Clients.Patience);
    }

    [Fact]
    public async Task Updates_of_one_key_need_a_few_requests_each()
    {
        var version = 1UL;
        using var node = new ScriptedNode(request => !request.Headers.TryGetValue("If-Match", out var tag)
            ? Reply.Value("v", version)
            : tag == $"\"{version:x16}\"" ? Reply.Created(++version) : Reply.ConditionFailed);
        var options = Clients.OptionsFor(node);
        options.MaxRequestsPerNode = 1;
        using var kv = new KvClient(options);

        await Task.WhenAll(Enumerable.Range(0, 500).Select(_ => kv.UpdateTextAsync("k", text => text)));

        Assert.Equal(501UL, version);
        Assert.InRange(node.Requests.Count, 2 * 500, 6 * 500);
    }

    [Fact]
    public async Task A_lease_is_acquired_behind_a_burst_that_outlasts_its_deadline()
    {
        var hasQueued = new TaskCompletionSource();
        using var node = new ScriptedNode(request =>
        {
            hasQueued.Task.Wait();
            _time.Advance(request.Body == "slow" ? Clients.Patience / 4 : TimeSpan.Zero);
            return Reply.Created(1);
        });
        using var kv = ClientOf(places: 1, node);
        _ = Task.WhenAll(Enumerable.Range(0, 8).Select(_ => kv.PutAsync("k", "slow")));

        var acquiring = kv.AcquireLeaseAsync("lock");
        hasQueued.SetResult();

        Assert.True((await acquiring.WaitAsync(Clients.Patience)).IsHeld);
    }

    private KvClient ClientOf(int places, params ScriptedNode[] nodes)
    {
        var options = Clients.OptionsFor(nodes);
        options.MaxRequestsPerNode = places;
        options.TimeProvider = _time;
        return new(options);
    }
}
