namespace Akka.Kv.Client.Tests.Scripted;

/// <summary>A key that does not count as absent yet, since a jump of the clocks has expired its value.</summary>
public sealed class EarlyExpiryTests
{
    private const string Problem = "expired-early";

    private static readonly Reply Delayed = Reply.Problem(503, Problem, "not-applied", "Retry-After: 1\r\n");

    [Fact]
    public async Task A_write_waits_until_the_key_counts_as_absent()
    {
        using var node = new ScriptedNode(Delayed, Reply.Created(1));
        using var kv = Clients.Of(node);

        Assert.True((await kv.TryPutAsync("k", "v", KvCondition.Absent)).IsApplied);
    }

    [Fact]
    public async Task A_write_without_the_time_to_wait_fails_as_one_that_may_be_repeated()
    {
        using var node = new ScriptedNode(Delayed, Reply.Created(1));
        var options = Clients.OptionsFor(node);
        options.Timeout = options.AttemptTimeout = TimeSpan.FromSeconds(1.9);
        options.TimeProvider = new FakeTimeProvider();
        using var kv = new KvClient(options);

        var error = await Assert.ThrowsAsync<KvUnavailableException>(
            () => kv.TryPutAsync("k", "v", KvCondition.Absent));

        Assert.Equal((Problem, 1), (error.ProblemType, node.Requests.Count));
    }

    [Fact]
    public async Task An_operation_of_a_batch_is_not_repeated()
    {
        var result = $$"""{"key":"k","status":503,"problem":{{Reply.ProblemJson(503, Problem, "not-applied")}}}""";
        using var node = new ScriptedNode(Reply.Of(200, $$"""{"results":[{{result}}]}"""));
        using var kv = Clients.Of(node);

        var results = await kv.BatchAsync([KvOperation.Put("k", "v", condition: KvCondition.Absent)]);

        Assert.Equal(Problem, Assert.IsType<KvUnavailableException>(Assert.Single(results).Error).ProblemType);
        Assert.Single(node.Requests);
    }

    [Fact]
    public async Task A_try_finds_the_lease_taken()
    {
        using var node = NodeThatDelays(tries: 1);
        using var kv = Clients.Of(node);

        Assert.Null(await kv.TryAcquireLeaseAsync("k"));
    }

    [Fact]
    public async Task A_wait_for_the_lease_goes_on()
    {
        using var node = NodeThatDelays(tries: 2);
        using var kv = Clients.Of(node);

        await using var lease = await kv.AcquireLeaseAsync("k").WaitAsync(Clients.Patience);

        Assert.Equal(3, node.Requests.Count(IsClaim));
    }

    private static bool IsClaim(Received request) => request.Headers.ContainsKey("If-None-Match")
        && request.Line.StartsWith("PUT /v0/entity?id=k&", StringComparison.Ordinal);

    private static ScriptedNode NodeThatDelays(int tries) => new(request => request.Line.Split(' ') switch
    {
        _ when IsClaim(request) && tries-- > 0 => Delayed,
        ["PUT", ..] => Reply.Created(1),
        ["DELETE", ..] => Reply.Deleted,
        _ => Reply.NotFound,
    });
}
