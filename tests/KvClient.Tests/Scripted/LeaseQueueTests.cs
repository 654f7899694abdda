namespace Akka.Kv.Client.Tests.Scripted;

/// <summary>A client's waiters for one lease take turns.</summary>
public sealed class LeaseQueueTests
{
    /// <summary>No call has time for the pause, so it fails at once.</summary>
    private static readonly Reply Down = Reply.Problem(503, "overloaded", "not-applied", "Retry-After: 3600\r\n");

    [Fact]
    public async Task A_waiter_for_a_lease_that_has_not_waited_a_whole_timeout_outlasts_the_failure_of_the_first()
    {
        var haveQueued = new TaskCompletionSource();
        using var node = new ScriptedNode(request => request.Index == 0 && haveQueued.Task.Wait(Clients.Patience) ? Down
            : IsRead(request) ? Reply.NotFound
            : request.Body.Length > 0 ? Reply.Created(2)
            : Reply.Deleted);
        using var kv = Clients.Of(node);

        var (first, second) = (kv.AcquireLeaseAsync("lease"), kv.AcquireLeaseAsync("lease"));
        haveQueued.SetResult();

        await Assert.ThrowsAsync<KvUnavailableException>(() => first);
        await using var lease = await second.WaitAsync(Clients.Patience);
        Assert.True(lease.IsHeld);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_waiter_that_gives_up_leaves_its_note_to_the_next_until_one_wins_or_all_have_left(bool wins)
    {
        using var rivals = new Rivals();
        using var kv = Clients.Of(rivals.Node);
        using CancellationTokenSource endsFirst = new(), endsSecond = new(), endsRest = new();
        var (first, second) = (Acquire(endsFirst), Acquire(endsSecond));
        await Eventually.Holds(() => rivals.Notes.Count > 0, "the first waiter's note");

        await endsFirst.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => first);
        var count = rivals.Notes.Count;
        await Eventually.Holds(() => rivals.Notes.Count > count + 1, "the note's renewal");
        Assert.Single(rivals.Notes.Distinct());

        Task<KvLease>[] rest = [Acquire(endsRest), Acquire(endsRest)];
        if (wins)
            rivals.Release();
        await endsSecond.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => second);
        if (wins)
        {
            await using var lease = await await Task.WhenAny(rest).WaitAsync(Clients.Patience);
            await Eventually.Holds(() => rivals.Notes.Distinct().Count() == 3, "a removal, and a new note");
        }

        await endsRest.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => Task.WhenAll(rest));
        await Eventually.Holds(() => rivals.Notes[^1].Length == 0, "the note's removal");

        Task<KvLease> Acquire(CancellationTokenSource end) =>
            kv.AcquireLeaseAsync("lease", cancellationToken: end.Token);
    }

    [Fact]
    public async Task A_waiter_that_wins_leaves_its_note_to_one_that_has_waited_too_but_behind_other_clients()
    {
        using var rivals = new Rivals();
        using var kv = Clients.Of(rivals.Node);
        using var end = new CancellationTokenSource();
        var first = kv.AcquireLeaseAsync("lease", cancellationToken: end.Token);
        Task<KvLease>[] rest = [kv.AcquireLeaseAsync("lease"), kv.AcquireLeaseAsync("lease")];
        await Eventually.Holds(() => rivals.Notes.Count > 1, "a wait of over a beat");

        rivals.Release();
        await end.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => first);
        await using var lease = await rest[1].WaitAsync(Clients.Patience);

        await Eventually.Holds(() => rivals.Notes.Distinct().Count() > 1, "a new note");
        Assert.Equal($"{rivals.Notes[0][..^16]}{lease.FencingToken:x16}", rivals.Notes[^1]);
        Assert.DoesNotContain("", rivals.Notes);
    }

    [Fact]
    public async Task A_waiter_that_gives_up_passes_its_turn_to_the_newest()
    {
        using var rivals = new Rivals();
        using var kv = Clients.Of(rivals.Node);
        using var end = new CancellationTokenSource();
        var first = kv.AcquireLeaseAsync("lease", cancellationToken: end.Token);
        var (second, third) = (kv.AcquireLeaseAsync("lease"), kv.AcquireLeaseAsync("lease"));
        await Eventually.Holds(() => rivals.Notes.Count > 0, "the first waiter's note");

        rivals.Release();
        await end.CancelAsync();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => first);
        await using var lease = await third.WaitAsync(Clients.Patience);
        Assert.False(second.IsCompleted);
    }

    [Fact]
    public async Task The_turn_returns_to_the_oldest_if_the_newest_gives_up_too()
    {
        using var rivals = new Rivals();
        using var kv = Clients.Of(rivals.Node);
        using CancellationTokenSource firstEnd = new(), newestEnd = new();
        var first = kv.AcquireLeaseAsync("lease", cancellationToken: firstEnd.Token);
        var (patient, later) = (kv.AcquireLeaseAsync("lease"), kv.AcquireLeaseAsync("lease"));
        var newest = kv.AcquireLeaseAsync("lease", cancellationToken: newestEnd.Token);
        await Eventually.Holds(() => rivals.SilentPolls > 0, "the first waiter's poll");

        await firstEnd.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => first);
        await Eventually.Holds(() => rivals.SilentPolls > 1, "the newest waiter's poll");
        rivals.Release();
        await newestEnd.CancelAsync();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => newest);
        await using var lease = await patient.WaitAsync(Clients.Patience);
        Assert.False(later.IsCompleted);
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

    [Fact]
    public async Task A_waiter_whose_polls_are_refused_reads_the_key_and_so_holds_up_no_later_waiter()
    {
        var full = Reply.Problem(503, "unavailable", "not-applied", "Retry-After: 1\r\n");
        using var node = new ScriptedNode(request => request.Line.Contains("/v0/watch") ? full
            : IsRead(request) ? request.Index < 2 ? Reply.Value("rival", 1) : Reply.NotFound
            : request.Index < 2 ? Reply.ConditionFailed
            : request.Body.Length > 0 ? Reply.Created(2)
            : Reply.Deleted);
        using var kv = Clients.Of(node);

        Task<KvLease>[] waiters = [kv.AcquireLeaseAsync("unwatched"), kv.AcquireLeaseAsync("unwatched")];

        foreach (var waiter in waiters)
        {
            await using var lease = await waiter.WaitAsync(Clients.Patience);
            Assert.True(lease.IsHeld);
        }

        Assert.Equal(2, node.Requests.Count(request => request.Line.Contains("/v0/watch")));
    }

    private static bool IsRead(Received request) => request.Line.StartsWith("GET", StringComparison.Ordinal);

    /// <summary>They take four turns with a lease and then keep it, so only the first waiter is passed over.</summary>
    private sealed class Rivals : IDisposable
    {
        private int _turns;
        private bool _isFree;

        public Rivals() => Node = new(Answer);

        public ScriptedNode Node { get; }

        /// <summary>The writes of the note. A removal is empty.</summary>
        public List<string> Notes =>
            [.. Node.Requests.Where(request => IsNote(request) && !IsRead(request)).Select(request => request.Body)];

        public int SilentPolls => Node.Requests.Count(IsSilentPoll);

        /// <summary>A running poll does not notice. After one grant, the rivals take four more turns.</summary>
        public void Release() => Volatile.Write(ref _isFree, true);

        public void Dispose() => Node.Dispose();

        private static bool IsNote(Received request) => request.Line.Contains("next-in-line");

        private static bool IsSilentPoll(Received request) => request.Line.Contains("seen=0000000000000004");

        private Reply Answer(Received request)
        {
            if (request.Line.StartsWith("DELETE", StringComparison.Ordinal))
                return Reply.Deleted;
            if (IsNote(request))
                return IsRead(request) ? Reply.NotFound : Reply.Created(9);
            if (!IsRead(request))
                return Claim();
            if (Volatile.Read(ref _isFree))
                return Reply.NotFound;
            if (IsSilentPoll(request))
                return Reply.Silence;
            var turn = Math.Min(Interlocked.Increment(ref _turns), 4);
            return Reply.Value($"rival {turn}", (ulong)turn);
        }

        private Reply Claim()
        {
            if (!Interlocked.Exchange(ref _isFree, false))
                return Reply.ConditionFailed;
            Volatile.Write(ref _turns, 0);
            return Reply.Created(8);
        }
    }
}
