namespace Akka.Kv.Client.Tests.Scripted;

/// <summary>When <c>RunTransactionAsync</c> calls its function again, and when it gives up.</summary>
public sealed class TransactionConflictTests
{
    private static readonly TimeSpan LongestPause = TimeSpan.FromMilliseconds(250);
    private static readonly Reply Absent = Reply.Of(200, """{"results":[{"key":"k","status":404}]}""");
    private static readonly Reply Applied = Reply.Of(200, """{"results":[{"key":"k","status":201}]}""");

    private static readonly Reply Conflict =
        Reply.Of(412, """{"type":"urn:akka-kv:problem:precondition-failed","operation":0}""");

    private readonly SkippingClock _time = new(timer => timer.DueTime > TimeSpan.Zero && timer.DueTime <= LongestPause);
    private readonly List<DateTimeOffset> _calls = [];

    [Fact]
    public async Task Pauses_grow_until_the_client_s_timeout()
    {
        using var node = new ScriptedNode(request => request.Index % 2 == 0 ? Absent : Conflict);
        using var kv = ClientOf(node);

        var error = await Assert.ThrowsAsync<KvUnavailableException>(() => kv.RunTransactionAsync(Create));

        Assert.Contains($"each of {_calls.Count} attempts. Nothing was written.", error.Message);
        Assert.InRange(_calls[1] - _calls[0], TimeSpan.FromMilliseconds(2), TimeSpan.FromMilliseconds(4));
        Assert.InRange(_calls[^1] - _calls[^2], LongestPause / 2, LongestPause);
        Assert.InRange(_calls[^1] - _calls[0], TimeSpan.FromSeconds(3), TimeSpan.FromSeconds(3) + LongestPause);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    public async Task A_limit_on_attempts_ends_it_sooner(int limit)
    {
        using var node = new ScriptedNode(request => request.Index % 2 == 0 ? Absent : Conflict);
        using var kv = ClientOf(node);

        await Assert.ThrowsAsync<KvUnavailableException>(() => kv.RunTransactionAsync(Create, limit));
        await Assert.ThrowsAsync<ArgumentOutOfRangeException>(() => kv.RunTransactionAsync(Create, maxAttempts: 0));

        Assert.Equal((limit, 2 * limit), (_calls.Count, node.Requests.Count));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task After_an_unknown_outcome_nothing_is_repeated(bool isAnswered)
    {
        using var node = new ScriptedNode(Absent, Conflict, Absent, isAnswered ? Reply.Unknown : Reply.Drop, Applied);
        using var kv = ClientOf(node);

        await Assert.ThrowsAsync<KvOutcomeUnknownException>(() => kv.RunTransactionAsync(Create));

        Assert.Equal((2, 4), (_calls.Count, node.Requests.Count));
    }

    [Fact]
    public async Task A_refusal_of_the_writes_is_no_conflict()
    {
        using var node = new ScriptedNode(Absent, Reply.Problem(413, "value-too-large"));
        using var kv = ClientOf(node);

        var refusal = await Assert.ThrowsAsync<KvRefusedException>(() => kv.RunTransactionAsync(Create));

        Assert.Equal(("value-too-large", 1), (refusal.ProblemType, _calls.Count));
    }

    [Fact]
    public async Task A_cancellation_ends_a_read_that_hangs()
    {
        using var node = new ScriptedNode(Reply.Silence);
        using var kv = ClientOf(node);
        using var cancellation = new CancellationTokenSource();
        var running = kv.RunTransactionAsync(Create, cancellationToken: cancellation.Token);
        await Eventually.Holds(() => node.Requests.Count == 1, "the read");

        await cancellation.CancelAsync();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => running.WaitAsync(Clients.Patience));
    }

    private async Task Create(KvTransaction transaction)
    {
        _calls.Add(_time.GetUtcNow());
        if (await transaction.GetAsync("k") is null)
            transaction.Put("k", "v");
    }

    private KvClient ClientOf(ScriptedNode node)
    {
        var options = Clients.OptionsFor(node);
        options.Timeout = TimeSpan.FromSeconds(3);
        options.TimeProvider = _time;
        return new(options);
    }
}
