namespace Akka.Kv.Client.Tests.Scripted;

public sealed class LeaseTimingTests
{
    private static readonly KvLeaseOptions Options = new()
    {
        Duration = TimeSpan.FromSeconds(100),
        RenewInterval = TimeSpan.FromSeconds(30),
        SafetyMargin = TimeSpan.FromSeconds(10),
    };

    private readonly FakeTimeProvider _time = new();

    [Fact]
    public async Task Its_time_counts_from_before_the_request_and_ends_a_margin_early()
    {
        using var node = new ScriptedNode(request =>
        {
            if (request.Index > 0)
                return Reply.Silence;
            _time.Advance(TimeSpan.FromSeconds(5));
            return Reply.Created(7);
        });
        using var kv = ClientOf(node);
        var lease = (await kv.TryAcquireLeaseAsync("k", Options))!;

        _time.Advance(TimeSpan.FromSeconds(84.9));
        Assert.True(lease.IsHeld);
        Assert.InRange(lease.Remaining.TotalSeconds, 0.09, 0.11);
        _time.Advance(TimeSpan.FromSeconds(0.1));

        Assert.False(lease.IsHeld);
        Assert.Equal(TimeSpan.Zero, lease.Remaining);
        // The fake clock leaves its due timers to the renewal's thread, if that one is just setting a timer.
        await lease.Lost.Cancelled();
        Assert.Contains("ttl=100000ms", node.Requests[0].Line);
    }

    [Fact]
    public async Task Each_renewal_expects_the_last_version_and_the_fencing_token_stays()
    {
        using var node = new ScriptedNode(request => Reply.Created(1 + (ulong)request.Index));
        using var kv = Clients.Of(node);
        var lease = await kv.AcquireLeaseAsync(
            "k", new() { Duration = TimeSpan.FromMinutes(5), RenewInterval = TimeSpan.FromMilliseconds(5) });

        await Eventually.Holds(() => node.Requests.Count > 3, "three renewals");

        Assert.Equal((true, 1UL), (lease.IsHeld, lease.FencingToken));
        Assert.All(
            node.Requests.Skip(1), request => Assert.Equal($"\"{request.Index:x16}\"", request.Headers["If-Match"]));
    }

    [Fact]
    public async Task A_contender_recognizes_its_own_write_after_losing_the_answer()
    {
        var stored = "";
        using var node = new ScriptedNode(request =>
        {
            stored = request.Index == 0 ? request.Body : stored;
            return request.Index switch { 0 => Reply.Drop, 1 => Reply.Value(stored, 7), _ => Reply.Created(8) };
        });
        using var kv = Clients.Of(node);

        var lease = await kv.TryAcquireLeaseAsync("k", Options);

        Assert.Equal(8UL, lease!.FencingToken);
        Assert.Equal("\"0000000000000007\"", node.Requests[2].Headers["If-Match"]);
    }

    [Fact]
    public async Task A_write_that_may_arrive_after_the_lease_does_not_meet_its_fence()
    {
        using var node = new ScriptedNode(Reply.Drop, Reply.NotFound, Reply.Created(8));
        using var kv = Clients.Of(node);

        var fence = (await kv.TryAcquireLeaseAsync("k", Options))!.Fence.Condition;

        Assert.NotEqual(KvCondition.Value(node.Requests[0].Body), fence);
        Assert.Equal(KvCondition.Value(node.Requests[2].Body), fence);
    }

    [Fact]
    public async Task A_renewal_that_finds_a_late_write_of_its_own_acquisition_has_lost_the_lease()
    {
        var stray = "";
        using var node = new ScriptedNode(request =>
        {
            stray = request.Index == 0 ? request.Body : stray;
            return request.Index switch
            {
                0 => Reply.Drop,
                1 => Reply.NotFound,
                3 => Reply.ConditionFailed,
                4 => Reply.Value(stray, 20),
                _ => Reply.Created((ulong)request.Index),
            };
        });
        using var kv = Clients.Of(node);

        var lease = await kv.TryAcquireLeaseAsync(
            "k", new() { Duration = TimeSpan.FromMinutes(5), RenewInterval = TimeSpan.FromMilliseconds(5) });

        await lease!.Lost.Cancelled();
        Assert.Equal(5, node.Requests.Count);
    }

    [Fact]
    public async Task It_does_not_take_a_namesake_s_write_for_its_own()
    {
        using var node = new ScriptedNode(Reply.Drop, Reply.Value("worker 0123456789abcdef0123456789abcdef", 7));
        using var kv = Clients.Of(node);

        Assert.Null(await kv.TryAcquireLeaseAsync("k", new() { Owner = "worker" }));
    }

    [Fact]
    public async Task A_release_cancels_the_token_before_it_frees_the_key()
    {
        KvLease? lease = null;
        var wasStopped = false;
        using var node = new ScriptedNode(request =>
        {
            wasStopped = lease?.Lost.IsCancellationRequested == true;
            return request.Index == 0 ? Reply.Created(7) : Reply.Deleted;
        });
        using var kv = ClientOf(node);
        lease = await kv.AcquireLeaseAsync("k", Options);

        await lease.ReleaseAsync();
        await lease.DisposeAsync();

        Assert.True(wasStopped);
        Assert.Equal(["PUT", "DELETE"], node.Requests.Select(request => request.Line.Split(' ')[0]));
    }

    [Fact]
    public async Task Disposing_of_the_client_loses_its_leases()
    {
        using var node = new ScriptedNode(Reply.Created(7));
        using var kv = ClientOf(node);
        await using var lease = await kv.AcquireLeaseAsync("k", Options);

        kv.Dispose();

        await lease.Lost.Cancelled();
        Assert.False(lease.IsHeld);
    }

    private KvClient ClientOf(ScriptedNode node)
    {
        var options = Clients.OptionsFor(node);
        options.TimeProvider = _time;
        return new(options);
    }
}
