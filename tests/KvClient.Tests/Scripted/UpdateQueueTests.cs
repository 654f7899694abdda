namespace Akka.Kv.Client.Tests.Scripted;

/// <summary>A client's updates of one key take turns.</summary>
public sealed class UpdateQueueTests : IDisposable
{
    /// <summary>No call has time for the pause, so it fails at once.</summary>
    private static readonly Reply Down = Reply.Problem(503, "overloaded", "not-applied", "Retry-After: 3600\r\n");

    private readonly TaskCompletionSource<Func<string>> _goOn = new();
    private readonly FakeTimeProvider _time = new();
    private readonly HttpClient _http = new(new Synchronous());
    private readonly ScriptedNode _node;
    private readonly KvClient _kv;
    private volatile bool _isMissing;

    public UpdateQueueTests()
    {
        _node = new(request => IsRead(request) ? (_isMissing ? Reply.NotFound : Reply.Value("old", 1))
            : request.Body == "down" ? Down
            : request.Body == "late" ? Reply.ConditionFailed
            : Reply.Created(2));
        var options = Clients.OptionsFor(_node);
        options.TimeProvider = _time;
        _kv = new(options, _http);
    }

    private IEnumerable<string> Written =>
        _node.Requests.Select(request => request.Body).Where(body => body is not ("" or "late" or "down"));

    public void Dispose()
    {
        _kv.Dispose();
        _http.Dispose();
        _node.Dispose();
    }

    [Fact]
    public async Task Updates_wait_in_order_and_neither_for_a_cancelled_one_nor_for_another_key()
    {
        using var cancellation = new CancellationTokenSource();
        var first = await TakeTurn();
        var second = Enqueue(() => "second");
        var cancelled = Enqueue(() => "cancelled", cancellation.Token);
        var third = Enqueue(() => "third");

        await cancellation.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => cancelled);
        await _kv.UpdateTextAsync("another", _ => "other");
        _goOn.SetResult(() => "first");

        await Task.WhenAll(first, second, third).WaitAsync(Clients.Patience);
        Assert.Equal(["other", "first", "second", "third"], Written);
    }

    [Theory]
    [InlineData(1, "first", "after first")]
    [InlineData(0, "first", "after old")]
    [InlineData(1, "late", "after old")]
    public async Task An_update_starts_from_what_the_one_before_has_written_since_it_joined(
        int milliseconds, string before, string expected)
    {
        var first = await TakeTurn();
        var second = _kv.UpdateTextAsync("k", text => $"after {text}");
        _time.Advance(TimeSpan.FromMilliseconds(milliseconds));

        _goOn.SetResult(() => before);

        await second.WaitAsync(Clients.Patience);
        Assert.Equal(expected, Written.Last());
        Assert.False(first.IsFaulted);
    }

    [Fact]
    public async Task What_a_function_throws_fails_no_other_update()
    {
        var first = await TakeTurn();
        var second = Enqueue(() => "second");

        _goOn.SetResult(() => throw new KvUnavailableException("Of another ring."));

        await Assert.ThrowsAsync<KvUnavailableException>(() => first);
        await second;
        Assert.Equal(["second"], Written);
    }

    [Fact]
    public async Task An_outage_fails_only_the_updates_that_have_waited_a_whole_timeout()
    {
        var hasTurn = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var mayFail = new TaskCompletionSource();
        var first = await TakeTurn();
        var failing = Enqueue(InTurn(() =>
        {
            hasTurn.SetResult();
            return mayFail.Task.Wait(Clients.Patience) ? "down" : "stuck";
        }));
        var old = Enqueue(() => "never");
        // In two steps, since a function that lasts a whole timeout loses its turn.
        _time.Advance(Clients.Patience / 2);
        _goOn.SetResult(() => "first");
        await Task.WhenAll(first, hasTurn.Task).WaitAsync(Clients.Patience);
        _time.Advance(Clients.Patience / 2);
        var recent = Enqueue(() => "recent");

        mayFail.SetResult();

        await Assert.ThrowsAsync<KvUnavailableException>(() => failing);
        var error = await Assert.ThrowsAsync<KvUnavailableException>(() => old);
        Assert.StartsWith("An earlier update of the key failed.", error.Message, StringComparison.Ordinal);
        await recent;
        Assert.Equal(["first", "recent"], Written);
    }

    [Fact]
    public async Task An_update_that_writes_nothing_does_not_wait()
    {
        var first = await TakeTurn();
        _isMissing = true;

        Assert.Null(await _kv.UpdateAsync("k", _ => null).WaitAsync(Clients.Patience));

        Assert.False(first.IsCompleted);
        _goOn.SetResult(() => "first");
        await first;
    }

    [Fact]
    public async Task An_update_that_keeps_losing_goes_to_the_back_and_fails_alone_at_its_own_deadline()
    {
        var first = await TakeTurn();
        var second = Enqueue(() => "second");

        _goOn.SetResult(() => "late");
        await second;
        // It pauses at the back, and then has one more attempt.
        _time.Advance(Clients.Patience);

        await Eventually.Holds(
            () =>
            {
                _time.Advance(TimeSpan.FromMilliseconds(1));
                return first.IsCompleted;
            },
            "the end of the first update");
        var error = await Assert.ThrowsAsync<KvUnavailableException>(() => first);
        Assert.Contains("each of 3 attempts", error.Message, StringComparison.Ordinal);
        Assert.Equal(["second"], Written);
    }

    [Fact]
    public async Task A_wait_in_a_queue_that_advances_uses_up_no_time()
    {
        var first = await TakeTurn();
        Task[] others = [Enqueue(InTurn(TakeHalfATimeout)), Enqueue(InTurn(TakeHalfATimeout))];

        _goOn.SetResult(InTurn(InTurn(() => "first")));
        await Task.WhenAll(others);

        await Eventually.Holds(
            () =>
            {
                _time.Advance(TimeSpan.FromMilliseconds(1));
                return first.IsCompleted;
            },
            "the end of the first update");
        await first;
        Assert.Equal(["other", "other", "first"], Written);

        string TakeHalfATimeout()
        {
            _time.Advance(Clients.Patience / 2);
            return "other";
        }
    }

    [Fact]
    public async Task An_update_within_a_function_does_not_wait_for_it()
    {
        var first = await TakeTurn();

        _goOn.SetResult(() => Update("inner").Wait(Clients.Patience) ? "outer" : "stuck");

        await first;
        Assert.Equal(["inner", "outer"], Written);
    }

    [Fact]
    public async Task A_function_that_outlasts_the_timeout_loses_its_turn()
    {
        var first = await TakeTurn();
        var second = Enqueue(() => "second");

        _time.Advance(Clients.Patience);
        await second;
        _goOn.SetResult(() => "first");

        await first;
        Assert.Equal(["second", "first"], Written);
    }

    private static bool IsRead(Received request) => request.Line.StartsWith("GET", StringComparison.Ordinal);

    /// <summary>The function's first result loses.</summary>
    private static Func<string> InTurn(Func<string> function)
    {
        var calls = 0;
        return () => Interlocked.Increment(ref calls) == 1 ? "late" : function();
    }

    /// <summary>The handler is synchronous, so the update is in the queue when its call returns.</summary>
    private Task Enqueue(Func<string> function, CancellationToken cancellationToken = default)
    {
        var reader = 0;
        var update = _kv.UpdateTextAsync(
            "k",
            _ =>
            {
                reader = Environment.CurrentManagedThreadId;
                return function();
            },
            cancellationToken: cancellationToken);
        Assert.Equal(Environment.CurrentManagedThreadId, reader);
        return update.WaitAsync(Clients.Patience, CancellationToken.None);
    }

    private Task Update(string value) => _kv.UpdateTextAsync("k", _ => value).WaitAsync(Clients.Patience);

    /// <returns>An update that has had a conflict, and keeps its turn until it is told how to go on.</returns>
    private async Task<Task> TakeTurn()
    {
        var calls = 0;
        var update = Task.Run(() => _kv.UpdateTextAsync("k", _ => Interlocked.Increment(ref calls) == 1
            ? "late"
            : _goOn.Task.WaitAsync(Clients.Patience).Result.Invoke()));
        await Eventually.Holds(() => Volatile.Read(ref calls) == 2, "the update's turn");
        return update;
    }

    private sealed class Synchronous() : DelegatingHandler(new SocketsHttpHandler { UseProxy = false })
    {
        protected override Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request, CancellationToken cancellationToken) =>
            Task.FromResult(Task.Run(() => FetchAsync(request, cancellationToken), cancellationToken)
                .GetAwaiter().GetResult());

        private async Task<HttpResponseMessage> FetchAsync(
            HttpRequestMessage request, CancellationToken cancellationToken)
        {
            var response = await base.SendAsync(request, cancellationToken);
            await response.Content.LoadIntoBufferAsync(cancellationToken);
            return response;
        }
    }
}
