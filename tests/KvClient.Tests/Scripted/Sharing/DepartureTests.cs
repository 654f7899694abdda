namespace Akka.Kv.Client.Tests.Scripted.Sharing;

/// <summary>Which calls share a request, and when it leaves.</summary>
public sealed class DepartureTests : IDisposable
{
    private readonly HeldNodes _nodes = new();
    private readonly KvClient _kv;

    public DepartureTests() => _kv = _nodes.Connect();

    public void Dispose()
    {
        _kv.Dispose();
        _nodes.Dispose();
    }

    [Fact]
    public async Task By_default_every_call_is_a_request_of_its_own()
    {
        using var kv = _nodes.Connect("http://a.test");

        Array.ForEach(["a", "b", "c", "d"], key => kv.GetAsync(key));

        Assert.Equal(["a", "b", "c", "d"], (await _nodes.Next(4)).Keys.Order());
    }

    [Fact]
    public async Task A_lone_caller_sends_ordinary_requests_at_once()
    {
        foreach (var key in new[] { "a", "b", "c" })
        {
            var get = _kv.GetTextAsync(key);
            var request = await _nodes.Next();
            await request.Succeed();

            Assert.Equal((key, null, "alone"), (request.Keys, request.Header("Accept"), await get));
        }
    }

    [Fact]
    public async Task Waiting_calls_leave_together_when_an_answer_frees_a_permit()
    {
        var lone = await _nodes.Occupy(key => _kv.PutAsync(key, "v"));
        var put = _kv.PutAsync("a", "v", TimeSpan.FromMinutes(1));
        var delete = _kv.DeleteAsync("b");
        Assert.False(_nodes.HasRequest);

        await lone[1].Succeed();

        var batch = await _nodes.Next();
        Assert.Equal(
            ["""{"op":"put","key":"a","value":"dg==","ttl":"60000ms"}""", """{"op":"delete","key":"b"}"""],
            batch.Operations.Select(operation => operation.ToJsonString()));
        Assert.Equal("application/x-ndjson", batch.Header("Accept"));
        await batch.Succeed();
        Assert.Equal(new KvVersion(7), await put);
        await delete;
    }

    [Fact]
    public async Task Lone_calls_that_hang_lose_their_permits()
    {
        await _nodes.Occupy(key => _kv.GetAsync(key));
        var waiting = _kv.GetTextAsync("a");

        _nodes.Expire();

        await (await _nodes.Next()).Succeed();
        Assert.Equal("alone", await waiting);
        _ = _kv.GetAsync("b");
        Assert.Equal("b", (await _nodes.Next()).Keys);
    }

    [Fact]
    public async Task The_first_result_frees_the_permit_and_no_call_joins_a_request_that_has_left()
    {
        var lone = await _nodes.Occupy(key => _kv.GetAsync(key));
        var (slow, quick) = (_kv.GetTextAsync("slow"), _kv.GetTextAsync("quick"));
        await lone[0].Succeed();
        var first = await _nodes.Next();
        Array.ForEach(["slow", "other"], key => _kv.GetAsync(key));

        await first.Send(1);

        Assert.Equal("quick", await quick);
        Assert.Equal("[slow other]", (await _nodes.Next()).Keys);
        Assert.False(slow.IsCompleted);
    }

    [Fact]
    public async Task A_repeated_key_and_another_quorum_leave_at_the_same_time_in_other_requests()
    {
        await _nodes.Occupy(key => _kv.GetAsync(key));
        Array.ForEach(["a", "b", "a"], key => _kv.GetAsync(key));
        Array.ForEach(["a", "c"], key => _kv.WithQuorum(1).GetAsync(key));

        _nodes.Expire();

        Assert.Equal(
            new Dictionary<string, string> { ["[a b]"] = "?", ["a"] = "?id=a", ["[a c]"] = "?ack=1" },
            (await _nodes.Next(3)).ToDictionary(request => request.Key, request => request.Value.Url.Query));
    }

    [Fact]
    public async Task A_request_has_at_most_32_calls()
    {
        await _nodes.Occupy(key => _kv.GetAsync(key));
        for (var key = 0; key < 40; key++)
            _ = _kv.GetAsync($"{key}");

        _nodes.Expire();

        Assert.Equal([8, 32], (await _nodes.Next(2)).Values.Select(request => request.Operations.Length).Order());
    }

    [Fact]
    public async Task Conditions_large_values_increments_and_other_kinds_do_not_wait_for_writes()
    {
        await _nodes.Occupy(key => _kv.PutAsync(key, "v"));

        _ = _kv.TryPutAsync("a", "v", KvCondition.Absent);
        _ = _kv.TryDeleteAsync("b", KvCondition.Timely);
        _ = _kv.PutAsync("c", new byte[2049]);
        _ = _kv.IncrementAsync("d");
        _ = _kv.GetAsync("e");

        Assert.Equal(["a", "b", "c", "d", "e"], (await _nodes.Next(5)).Keys.Order());
    }

    [Fact]
    public async Task Reads_that_fail_fast_share_only_with_each_other()
    {
        await _nodes.Occupy(key => _kv.GetAsync(key));
        await _nodes.Occupy(key => _kv.GetOrFailFastAsync(key));
        Array.ForEach(["a", "b"], key => _kv.GetAsync(key));
        Array.ForEach(["c", "d"], key => _kv.GetOrFailFastAsync(key));

        _nodes.Expire();

        Assert.Equal(["[a b]", "[c d]"], (await _nodes.Next(2)).Keys.Order());
    }

    [Fact]
    public async Task A_call_that_has_used_up_some_of_its_attempt_s_time_shortens_no_other()
    {
        using var kv = _nodes.Connect("http://a.test;AutoBatch=true;Timeout=00:00:02;MaxRequestsPerNode=4");
        using var early = new CancellationTokenSource();
        Array.ForEach(["1", "2", "3", "4"], key => kv.IncrementAsync(key, cancellationToken: early.Token));
        await _nodes.Next(4);
        Array.ForEach(["a", "b", "c", "d"], key => kv.PutAsync(key, "v"));

        _nodes.Time.Advance(TimeSpan.FromSeconds(1));
        await early.CancelAsync();

        Assert.Equal(["a", "b", "c", "d"], (await _nodes.Next(4)).Keys.Order());
    }

    [Theory]
    [InlineData(false, new[] { 6 })]
    [InlineData(true, new[] { 3, 3 })]
    public async Task Waiting_calls_choose_one_node_unless_they_prefer_replicas(bool prefersReplicas, int[] sizes)
    {
        using var kv = _nodes.Connect($"http://a.test,http://b.test;AutoBatch=true;PreferReplicas={prefersReplicas}");
        await _nodes.Occupy(key => kv.GetAsync(key));
        for (var key = 0; key < 6; key++)
            _ = kv.GetAsync($"{key}");

        _nodes.Expire();

        Assert.Equal(sizes, (await _nodes.Next(sizes.Length)).Values.Select(request => request.Operations.Length));
    }

    [Fact]
    public async Task A_shared_request_runs_in_no_caller_s_context()
    {
        using var span = new Activity("caller").Start();
        var lone = await _nodes.Occupy(key => _kv.GetAsync(key));
        Array.ForEach(["a", "b"], key => _kv.GetAsync(key));

        await lone[0].Succeed();

        Assert.NotNull(lone[0].Span);
        Assert.Null((await _nodes.Next()).Span);
    }

    [Fact]
    public async Task A_call_that_is_cancelled_while_it_waits_is_never_sent()
    {
        using var cancel = new CancellationTokenSource();
        await _nodes.Occupy(key => _kv.PutAsync(key, "v"));
        var cancelled = _kv.PutAsync("a", "v", cancellationToken: cancel.Token);
        Array.ForEach(["b", "c"], key => _kv.PutAsync(key, "v"));

        await cancel.CancelAsync();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => cancelled);
        _nodes.Expire();
        Assert.Equal("[b c]", (await _nodes.Next()).Keys);
    }

    [Fact]
    public async Task A_write_that_is_cancelled_while_its_request_has_no_connection_is_never_sent()
    {
        using var cancel = new CancellationTokenSource();
        await _nodes.Occupy(key => _kv.PutAsync(key, "v"));
        var cancelled = _kv.PutAsync("a", "v", cancellationToken: cancel.Token);
        Array.ForEach(["b", "c"], key => _kv.PutAsync(key, "v"));
        _nodes.Connecting = cancel.CancelAsync;

        _nodes.Expire();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => cancelled);
        Assert.Equal(["b", "c"], (await _nodes.Next(2)).Keys.Order());
        Assert.False(_nodes.HasRequest);
    }

    [Fact]
    public async Task Of_two_writes_of_one_key_the_later_is_in_the_batch()
    {
        await _nodes.Occupy(key => _kv.PutAsync(key, "v"));
        Task[] puts = [_kv.PutAsync("a", "1"), _kv.PutAsync("b", "1"), _kv.PutAsync("a", "2")];

        _nodes.Expire();

        await (await _nodes.Next(2))["[a b]"].Succeed();
        await Task.WhenAll(puts[1..]).WaitAsync(Clients.Patience);
        Assert.False(puts[0].IsCompleted);
    }

    [Fact]
    public async Task Calls_that_wait_while_the_client_is_disposed_of_are_never_sent()
    {
        await _nodes.Occupy(key => _kv.PutAsync(key, "v"));
        Task[] puts = [_kv.PutAsync("a", "v"), _kv.PutAsync("b", "v")];

        _kv.Dispose();
        _nodes.Expire();

        foreach (var put in puts)
            await Assert.ThrowsAsync<ObjectDisposedException>(() => put);
        Assert.False(_nodes.HasRequest);
    }
}
