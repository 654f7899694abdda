using KvHttp.Connections;

namespace KvHttp.Load;

/// <summary>
/// Admits the requests of all routes by their <see cref="Cost"/>. One that does not fit waits in the
/// <see cref="WaitingRoom"/>, and is refused only when its time is up. While none waits, no lock is taken.
/// System.Threading.RateLimiting does not fit: its leases cannot grow, shrink or be split as memory is, and the limit
/// of its ConcurrencyLimiter is fixed.
/// </summary>
internal sealed class Admission
{
    public const string Stopping = "the node is stopping: use another node";

    private readonly Lock _lock = new();
    private readonly HttpSettings _settings;
    private readonly WaitingRoom _room;
    private readonly CancellationToken _stopping;
    private volatile int _waiting;

    public Admission(HttpSettings settings, MemoryBudget memory, JournalBacklog journal, CancellationToken stopping)
    {
        (_settings, Memory, _stopping) = (settings, memory, stopping);
        _room = new WaitingRoom(memory);
        Lanes = new Lanes(settings, journal);
        memory.Returned += OnFreed;
        journal.Drained += OnFreed;
    }

    public Lanes Lanes { get; }

    public MemoryBudget Memory { get; }

    public int Waiting => _waiting;

    /// <param name="timeout">
    /// The request's remaining time. It waits for half of it: a write that started later might end with an unknown
    /// outcome, where a refusal is safe to retry.
    /// </param>
    /// <param name="client">The wait ends when it closes its connection; null = the request runs without it.</param>
    public ValueTask<Pass> EnterAsync(in Cost cost, TimeSpan timeout, HttpContext? client = null)
    {
        if (!cost.Lane.HasQueue)
            return new(EnterNow(cost));
        return _waiting == 0 && cost.Take() == Shortage.None
            ? new(new Pass(this, cost.Lane, cost.Permits))
            : Enqueue(cost, timeout / 2, client);
    }

    /// <summary>For a lane without a queue.</summary>
    public Pass EnterNow(in Cost cost) =>
        cost.Take() == Shortage.None ? new Pass(this, cost.Lane, cost.Permits) : Refuse(cost, Shortage.Permits);

    public Pass RefuseMemory()
    {
        Memory.CountRefusal();
        return new Pass { Refusal = MemoryLease.Refusal };
    }

    private ValueTask<Pass> Enqueue(in Cost cost, TimeSpan maxWait, HttpContext? client)
    {
        var began = _settings.TimeProvider.GetTimestamp();
        WaitingRoom.Waiter waiter;
        lock (_lock)
        {
            if (!_room.HasRoomFor(cost))
                return new(Refuse(cost, Shortage.Memory));
            waiter = _room.Add(cost);
            // A full fence: whoever frees something either sees the waiter, or has freed it before Admit looks.
            Interlocked.Increment(ref _waiting);
            Admit();
            if (waiter.Line.IsOverloaded && _settings.OverloadWait / 2 is { } brief && brief < maxWait)
                maxWait = brief;
        }

        return waiter.Task.IsCompleted
            ? new(new Pass(this, cost.Lane, cost.Permits))
            : WaitAsync(waiter, began, maxWait, client?.Features.Get<ConnectionSlot>()?.InputClosed ?? default);
    }

    private async ValueTask<Pass> WaitAsync(
        WaitingRoom.Waiter waiter, long began, TimeSpan maxWait, CancellationToken gone)
    {
        var (cost, time) = (waiter.Cost, _settings.TimeProvider);
        using var end = CancellationTokenSource.CreateLinkedTokenSource(gone, cost.IsUnderway ? default : _stopping);
        // However the wait ends, only the waiter's state under the lock says whether it was admitted.
        await waiter.Task.WaitAsync(maxWait > TimeSpan.Zero ? maxWait : TimeSpan.Zero, time, end.Token)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        var waited = time.GetElapsedTime(began);
        lock (_lock)
        {
            if (waiter.Task.IsCompleted)
                return new Pass(this, cost.Lane, cost.Permits) { Waited = waited };
            var refusal = Refuse(cost, waiter.Line.Shortage);
            waiter.Line.IsOverloaded |= waited >= _settings.OverloadWait && !end.IsCancellationRequested;
            _room.Remove(waiter);
            Admit();
            return refusal;
        }
    }

    private Pass Refuse(in Cost cost, Shortage shortage) =>
        _stopping.IsCancellationRequested ? new Pass { Refusal = Stopping }
        : shortage == Shortage.Permits ? new Pass { Refusal = cost.Lane.WhyFull }
        : RefuseMemory();

    private void OnFreed()
    {
        if (_waiting == 0)
            return;
        lock (_lock)
            Admit();
    }

    private void Admit()
    {
        _room.Admit();
        _waiting = _room.Count;
    }

    /// <summary>Holds a request's permits until it is disposed. The memory stays with its lease.</summary>
    internal readonly struct Pass(Admission admission, Lane lane, long permits) : IDisposable
    {
        /// <summary>Null = the request is admitted.</summary>
        public string? Refusal { get; init; }

        public TimeSpan Waited { get; init; }

        public long Permits => permits;

        /// <summary>What the wait has left of a timeout: whole milliseconds, and at least one.</summary>
        public TimeSpan LeftOf(TimeSpan timeout) =>
            TimeSpan.FromMilliseconds(Math.Max(1, (timeout - Waited).Ticks / TimeSpan.TicksPerMillisecond));

        /// <summary>Returns all permits but <paramref name="most"/>. Dispose the result instead of this pass.</summary>
        public Pass Keep(long most)
        {
            if (permits <= most)
                return this;
            Return(permits - most);
            return new Pass(admission, lane, most) { Waited = Waited };
        }

        /// <summary>Takes one more permit if it is free. Dispose the result instead of this pass.</summary>
        public Pass? TryWiden() => lane.TryTake(1) ? new Pass(admission, lane, permits + 1) { Waited = Waited } : null;

        public void Dispose() => Return(permits);

        private void Return(long count)
        {
            if (count == 0)
                return;
            lane.Return(count);
            if (lane.HasQueue)
                admission.OnFreed();
        }
    }
}
