namespace Akka.Kv.Client.Tests.Scripted;

/// <summary>A node that applies each write, and answers late by the test's clock.</summary>
public sealed class SlowLeaseTests
{
    /// <summary>A node's share of a renewal is 55 s, and half of the validity 120 s.</summary>
    private static readonly KvLeaseOptions Options = new() { Duration = TimeSpan.FromSeconds(300) };

    /// <summary>The short pauses between attempts pass at once. Limits and renewals wait for the test.</summary>
    private readonly SkippingClock _time = new(timer => timer.DueTime.TotalSeconds is > 0 and < 10);

    private string _stored = "";

    [Fact]
    public async Task A_write_gets_more_time_after_one_that_was_answered_late()
    {
        using var node = new ScriptedNode(request => Answer(request, TimeSpan.FromSeconds(60)));
        using var kv = ClientOf(node);

        var lease = await kv.TryAcquireLeaseAsync("k", Options).WaitAsync(Clients.Patience);

        Assert.Equal((true, 3UL), (lease!.IsHeld, lease.FencingToken));
    }

    [Fact]
    public async Task A_ring_that_is_too_slow_for_the_duration_is_named_as_the_cause()
    {
        using var node = new ScriptedNode(request => Answer(request, TimeSpan.FromSeconds(130)));
        using var kv = ClientOf(node);

        var error = await Assert.ThrowsAsync<KvUnavailableException>(
            () => kv.TryAcquireLeaseAsync("k", Options).WaitAsync(Clients.Patience));

        Assert.Contains("too slowly for a lease with a ttl of 300 s", error.Message);
    }

    private Reply Answer(Received request, TimeSpan latency)
    {
        if (request.Line.StartsWith("GET", StringComparison.Ordinal))
            return Reply.Value(_stored, (ulong)request.Index);
        if (request.Line.StartsWith("DELETE", StringComparison.Ordinal))
            return Reply.Deleted;
        _stored = request.Body;
        _time.Advance(latency);
        // The first attempt has had only its share.
        return request.Index > 0 && latency.TotalSeconds < 120
            ? Reply.Created(1 + (ulong)request.Index)
            : Reply.Silence;
    }

    private KvClient ClientOf(ScriptedNode node)
    {
        var options = Clients.OptionsFor(node);
        (options.Timeout, options.AttemptTimeout) = (TimeSpan.FromSeconds(500), TimeSpan.FromSeconds(200));
        options.TimeProvider = _time;
        return new(options);
    }
}
