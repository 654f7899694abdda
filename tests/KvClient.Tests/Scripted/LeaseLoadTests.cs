namespace Akka.Kv.Client.Tests.Scripted;

public sealed class LeaseLoadTests
{
    [Fact]
    public async Task A_lease_is_renewed_and_released_while_a_burst_fills_every_place()
    {
        using var node = new ScriptedNode(
            request => request.Line.Contains("id=burst") ? Reply.Silence : Grant(request));
        var options = Clients.OptionsFor(node);
        (options.Timeout, options.AttemptTimeout) = (TimeSpan.FromMinutes(20), TimeSpan.FromMinutes(10));
        options.MaxRequestsPerNode = 4;
        using var kv = new KvClient(options);
        using var end = new CancellationTokenSource();
        var lease = await kv.AcquireLeaseAsync(
            "lock", new() { Duration = TimeSpan.FromHours(1), RenewInterval = TimeSpan.FromMilliseconds(20) });

        var burst = Enumerable.Range(0, 500).Select(_ => kv.PutAsync("burst", "v", null, end.Token)).ToList();
        await Eventually.Holds(() => Count("id=burst") >= 4, "the burst has all places");
        var before = Count("id=lock");
        await Eventually.Holds(() => Count("id=lock") > before + 3, "three renewals");

        Assert.True(lease.IsHeld);
        await lease.ReleaseAsync().WaitAsync(Clients.Patience);
        Assert.DoesNotContain(burst, call => call.IsCompleted);
        await end.CancelAsync();

        int Count(string part) => node.Requests.Count(request => request.Line.Contains(part));
    }

    [Fact]
    public async Task A_loop_that_nobody_waits_for_adds_at_most_one_read_a_second()
    {
        using var node = new ScriptedNode(Grant);
        using var kv = Clients.Of(node);
        var time = Stopwatch.StartNew();

        for (var turn = 0; turn < 50; turn++)
            await (await kv.AcquireLeaseAsync("loop", new() { Duration = TimeSpan.FromHours(1) })).ReleaseAsync();

        var reads = node.Requests.Count(IsRead);
        Assert.InRange(reads, 0, (int)time.Elapsed.TotalSeconds);
        Assert.Equal(100, node.Requests.Count - reads);
    }

    private static bool IsRead(Received request) => request.Line.StartsWith("GET", StringComparison.Ordinal);

    private static Reply Grant(Received request) => IsRead(request) ? Reply.NotFound
        : request.Line.StartsWith("DELETE", StringComparison.Ordinal) ? Reply.Deleted
        : Reply.Created(1 + (ulong)request.Index);
}
