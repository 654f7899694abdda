namespace Akka.Kv.Client.Tests.Scripted;

/// <summary>A client's updates of one key, and its waiters for one lease, take turns.</summary>
public sealed class KeyQueueTests : IDisposable
{
    /// <summary>No call has time for the pause, so it fails at once.</summary>
    private static readonly Reply Down = Reply.Problem(503, "overloaded", "not-applied", "Retry-After: 3600\r\n");

    private readonly TaskCompletionSource<Func<string>> _goOn = new();
    private readonly FakeTimeProvider _time = new();
    private readonly ScriptedNode _node;
    private readonly KvClient _kv;
    private volatile bool _isDown;

    public KeyQueueTests()
    {
        _node = new(request => _isDown ? Down
            : IsRead(request) ? Reply.Value("old", 1)
            : request.Body == "late" ? Reply.ConditionFailed
            : Reply.Created(2));
        var options = Clients.OptionsFor(_node);
        options.TimeProvider = _time;
        _kv = new(options);
    }

    private IEnumerable<string> Written =>
        _node.Requests.Where(request => !IsRead(request)).Select(request => request.Body).Skip(1);

    public void Dispose()
    {
        _kv.Dispose();
        _node.Dispose();
    }

    [Fact]
    public async Task Updates_wait_in_order_and_neither_for_a_cancelled_one_nor_for_another_key()
    {
        using var cancellation = new CancellationTokenSource();
        var first = await TakeTurn();
        var second = Update("second");
        var cancelled = _kv.UpdateTextAsync("k", _ => "cancelled", cancellationToken: cancellation.Token);
        var third = Update("third");

        await cancellation.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => cancelled);
        await _kv.UpdateTextAsync("another", _ => "other");
        _goOn.SetResult(() => "first");

        await Task.WhenAll(first, second, third).WaitAsync(Clients.Patience);
        Assert.Equal(["other", "first", "second", "third"], Written);
    }

    [Fact]
    public async Task What_a_function_throws_fails_no_other_update()
    {
        var first = await TakeTurn();
        var second = Update("second");

        _goOn.SetResult(() => throw new KvUnavailableException("Of another ring."));

        await Assert.ThrowsAsync<KvUnavailableException>(() => first);
        await second;
        Assert.Equal(["second"], Written);
    }

    [Fact]
    public async Task An_outage_fails_the_waiting_updates_at_once_and_no_later_one()
    {
        Task[] updates = [await TakeTurn(), Update("never"), Update("never")];

        _isDown = true;
        _goOn.SetResult(() => "first");

        foreach (var update in updates)
            await Assert.ThrowsAsync<KvUnavailableException>(() => update);
        Assert.Equal(4, _node.Requests.Count);
        _isDown = false;
        await Update("later");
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
        var second = Update("second");

        _time.Advance(Clients.Patience);
        await second;
        _goOn.SetResult(() => "first");

        await first;
        Assert.Equal(["second", "first"], Written);
    }

    [Fact]
    public async Task The_waiters_for_a_lease_fail_together_if_the_ring_is_unavailable_from_the_start()
    {
        var haveQueued = new TaskCompletionSource();
        using var node = new ScriptedNode(_ => haveQueued.Task.Wait(Clients.Patience) ? Down : Reply.Drop);
        using var kv = Clients.Of(node);

        var waiters = Enumerable.Range(0, 5).Select(_ => kv.AcquireLeaseAsync("lease")).ToList();
        haveQueued.SetResult();

        foreach (var waiter in waiters)
            await Assert.ThrowsAsync<KvUnavailableException>(() => waiter);
        Assert.Single(node.Requests);
    }

    [Fact]
    public async Task The_next_waiter_takes_over_from_a_cancelled_one_and_all_end_with_their_client()
    {
        using var node = new ScriptedNode(request => IsLongPoll(request) ? Reply.Silence
            : IsRead(request) ? Reply.Value("rival", 1)
            : Reply.ConditionFailed);
        using var kv = Clients.Of(node);
        using var cancellation = new CancellationTokenSource();
        var first = kv.AcquireLeaseAsync("lease", cancellationToken: cancellation.Token);
        Task[] others = [kv.AcquireLeaseAsync("lease"), kv.AcquireLeaseAsync("lease")];
        await Eventually.Holds(() => node.Requests.Any(IsLongPoll), "the first waiter's poll");

        await cancellation.CancelAsync();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => first);
        await Eventually.Holds(() => node.Requests.Count(IsLongPoll) == 2, "the second waiter's poll");
        Assert.Single(node.Requests, request => !IsRead(request));
        kv.Dispose();
        foreach (var other in others)
            await Assert.ThrowsAnyAsync<OperationCanceledException>(() => other.WaitAsync(Clients.Patience));

        static bool IsLongPoll(Received request) => request.Line.Contains("seen=0");
    }

    private static bool IsRead(Received request) => request.Line.StartsWith("GET", StringComparison.Ordinal);

    private Task Update(string value) => _kv.UpdateTextAsync("k", _ => value).WaitAsync(Clients.Patience);

    /// <returns>An update that has had a conflict, and keeps its turn until it is told how to go on.</returns>
    private async Task<Task> TakeTurn()
    {
        var calls = 0;
        var update = _kv.UpdateTextAsync("k", _ => Interlocked.Increment(ref calls) == 1
            ? "late"
            : _goOn.Task.WaitAsync(Clients.Patience).Result.Invoke());
        await Eventually.Holds(() => Volatile.Read(ref calls) == 2, "the update's turn");
        return update;
    }
}
