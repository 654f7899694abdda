using KvHttp.Tests.Batches;

namespace KvHttp.Tests.Capacity;

/// <summary>Each route's use of admission. The clock stands still, so no wait ends by itself.</summary>
public sealed class BurstTests : IAsyncLifetime
{
    private const int Mebibyte = 1 << 20;
    private const string Entity = "/v0/entity?id=k";

    private static readonly Written Done = new(new Version(1), 2, 3);
    private static readonly string Large = new('v', 20_000);

    private readonly MemoryBudget _budget = new(64 * Mebibyte);
    private readonly FakeTimeProvider _time = new();
    private Listener _listener = null!;

    public async Task InitializeAsync() => _listener = await Listener.StartAsync(
        Listener.Settings with
        {
            TimeProvider = _time,
            MinDataRate = 0,
            MaxScans = 1,
            MaxTimeout = TimeSpan.FromDays(1),
            RangeIdleTimeout = TimeSpan.FromDays(1),
        },
        node => node with { Memory = _budget });

    public async Task DisposeAsync() => await _listener.DisposeAsync();

    [Theory]
    [InlineData("/v0/keys?prefix=a")]
    [InlineData("/v0/keys?values=1")]
    [InlineData("/v0/entities?start=a")]
    [InlineData("/v0/watch?id=k&seen=none")]
    [InlineData(Entity)]
    public async Task A_crowd_of_readers_waits_for_memory_and_is_served(string target)
    {
        _listener.Front.Answer = request => request is RangeEntities ? ScriptedRange.Of()
            : request.Memory!.TryGrowTo(2 * Mebibyte) ? new Found(ScriptedRange.Entry("k", "v"), 2, 3)
            : (object)new Unavailable(MemoryLease.Refusal, TimeSpan.Zero);
        var free = Fill();
        var crowd = Task.WhenAll(Enumerable.Range(0, 100).Select(_ => _listener.SendAsync("GET", target)));
        await _listener.WaitingAsync(100);

        free();

        Assert.All(await crowd, answer => Assert.Equal(200, answer.Status));
        Assert.Equal(0, _budget.Refusals);
        await Eventually.Holds(() => _budget.Used == 0, "the memory is returned");
    }

    [Fact]
    public async Task A_read_that_the_replicas_keep_refusing_starts_over_only_a_few_times()
    {
        _listener.Front.Answer = request =>
        {
            request.Memory!.Lacked = MemoryLease.UnknownSize;
            return new Unavailable(MemoryLease.Refusal, TimeSpan.Zero);
        };

        Assert.Equal((503, 4), ((await _listener.SendAsync("GET", Entity)).Status, _listener.Front.Requests.Count));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_large_value_waits_for_memory_or_for_its_turn_while_small_ones_pass(bool lacksMemory)
    {
        var free = lacksMemory ? Fill() : await FillWindowAsync();
        var put = _listener.SendAsync("PUT", Entity, Large);
        await _listener.WaitingAsync(1);
        _time.Advance(TimeSpan.FromMilliseconds(300));
        Assert.Equal(201, (await _listener.SendAsync("PUT", Entity, "v")).Status);

        free();

        Assert.Equal(201, (await put).Status);
        Assert.Equal(1700, _listener.Front.Requests.Last().Timeout.TotalMilliseconds);
    }

    [Fact]
    public async Task An_operation_that_has_waited_does_not_start_after_its_client_has_given_up()
    {
        var finish = await FillWindowAsync();
        var headers = $"{Batch.Json}\r\nKv-Not-After: {_time.GetUtcNow().ToUnixTimeMilliseconds()}";
        var batch = _listener.PostAsync(Batch.Puts(1, 600_000), "", headers);
        await _listener.WaitingAsync(1);

        _time.Advance(TimeSpan.FromMilliseconds(1));
        finish();

        Assert.Equal("503 not-applied", (await batch).Outcomes());
    }

    [Fact]
    public async Task A_wait_ends_when_the_client_leaves_or_the_node_stops()
    {
        Fill();
        using var leaving = await _listener.ConnectAsync();
        await leaving.SendAsync(Listener.Request("GET", "/v0/keys"));
        var staying = _listener.SendAsync("GET", "/v0/keys");
        await _listener.WaitingAsync(2);

        leaving.Reset();
        await _listener.WaitingAsync(1);
        await _listener.Server.StopAsync(Eventually.Patience).WaitAsync(Eventually.Patience);

        Assert.Contains("the node is stopping", (await staying).Text);
        Assert.Empty(_listener.Front.Requests);
    }

    [Fact]
    public async Task A_stalled_range_takes_no_permit_and_loses_its_memory_once_others_wait()
    {
        Entry[] chunk = [Entry.Put(Key.Of("k"), new(1), new byte[Mebibyte])];
        var endless = new ScriptedRange(Enumerable.Repeat(chunk, int.MaxValue));
        _listener.Front.Answer = request => $"{request.Key}" == "z" ? endless : ScriptedRange.Of();
        using var stalled = await _listener.ConnectAsync();
        await stalled.SendAsync(Listener.Request("GET", "/v0/entities?start=z"));
        await stalled.ReadAsync();
        _time.Advance(TimeSpan.FromSeconds(10));
        Assert.Equal(200, (await _listener.SendAsync("GET", "/v0/entities?start=a")).Status);
        Assert.False(endless.Ended.Task.IsCompleted);

        _budget.Lease().Resize(38 * Mebibyte);
        var put = _listener.SendAsync("PUT", Entity + "&timeout=86400000", new string('v', Mebibyte));
        _listener.Front.Answer = _ => Done;
        await _listener.WaitingAsync(1);
        // The range may still be filling the sockets' buffers, and each chunk gets its own time.
        await Eventually.Holds(
            () =>
            {
                if (_budget.IsShort)
                    _time.Advance(TimeSpan.FromSeconds(4));
                return endless.Ended.Task.IsCompleted;
            },
            "the range has ended");

        Assert.Equal(201, (await put).Status);
    }

    [Fact]
    public async Task A_stalled_sender_gives_way_before_a_waiting_request_is_refused()
    {
        _budget.Lease().Resize(40 * Mebibyte);
        using var stalled = await _listener.ConnectAsync();
        await stalled.SendAsync(
            Listener.Request("PUT", Entity, null, $"Content-Length: {Mebibyte}", "Expect: 100-continue"));
        Assert.Equal(100, (await stalled.ReadAsync(toHead: true)).Status);
        var put = _listener.SendAsync("PUT", Entity, Large);
        await _listener.WaitingAsync(1);

        _time.Advance(TimeSpan.FromMilliseconds(600));

        Assert.Equal((503, 201), ((await stalled.ReadAsync()).Status, (await put).Status));
    }

    [Fact]
    public async Task A_batch_that_is_larger_than_the_window_passes_through_it_in_parts()
    {
        var front = _listener.Front;
        front.Answer = _ => null;
        var batch = _listener.PostAsync(Batch.Puts(8, 300_000));
        await Eventually.Holds(() => front.Requests.Count >= 3, "the first part has started");
        var later = _listener.SendAsync("PUT", Entity, new string('v', 600_000));
        await _listener.WaitingAsync(1);
        Assert.Equal(3, front.Requests.Count);

        front.Answer = _ => Done;
        front.Askers.ToList().ForEach(asker => asker.Tell(Done));

        Assert.Equal(string.Join(", ", Enumerable.Repeat(201, 8)), (await batch).Outcomes());
        Assert.Equal(201, (await later).Status);
    }

    [Theory]
    [InlineData(false, true, 503)]
    [InlineData(false, false, 503)]
    [InlineData(true, true, 201)]
    public async Task Late_answers_mean_overload_unless_they_are_of_one_key(bool isOneKey, bool isServed, int status)
    {
        var front = _listener.Front;
        var writes = new List<Task<RawResponse>>();
        front.Answer = _ => null;
        while (writes.Count < 70)
        {
            writes.Add(_listener.SendAsync("PUT", Entity + (isOneKey ? 0 : writes.Count), "v", "If-Match: *"));
            await Eventually.Holds(() => front.Askers.Count == writes.Count, "the write is in flight");
        }

        _time.Advance(TimeSpan.FromSeconds(1));
        front.Askers.Last().Tell(isServed ? Done : new NotEnoughReplicas(2, 1, 3, true, "late"));
        await writes[^1];
        front.Answer = _ => Done;

        // Half of this timeout is no time to wait.
        Assert.Equal(status, (await _listener.SendAsync("PUT", Entity + "&timeout=1", "v", "If-Match: *")).Status);
        foreach (var asker in front.Askers)
            asker.Tell(Done);
        await Task.WhenAll(writes);
    }

    /// <summary>Fills the window of writes with one PUT, until the returned action is called.</summary>
    private async Task<Action> FillWindowAsync()
    {
        var front = _listener.Front;
        front.Answer = request => request is PutEntity { Value.Length: Mebibyte } ? null : Done;
        _ = _listener.SendAsync("PUT", Entity, new string('v', Mebibyte));
        await Eventually.Holds(() => front.Askers.Count == 1, "the window is full");
        return () => front.Askers.First().Tell(Done);
    }

    /// <summary>Takes all memory for large requests, until the returned action is called.</summary>
    private Action Fill()
    {
        MemoryLease[] leases = [_budget.Lease(), _budget.Lease()];
        Array.ForEach(leases, lease => lease.Resize(24 * Mebibyte));
        return () => Array.ForEach(leases, lease => lease.Dispose());
    }
}
