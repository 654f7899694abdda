namespace KvHttp.Load;

/// <summary>
/// Gives requests the memory and the permits of their <see cref="Cost"/>. One that does not fit waits in the
/// <see cref="WaitingRoom"/>, and is refused only when its time is up. While none waits, no lock is taken.
/// System.Threading.RateLimiting does not fit: its leases cannot grow, shrink or be split as memory is.
/// </summary>
internal sealed class Admission
{
    public const string Stopping = "the node is stopping: use another node";

    private readonly Lock _lock = new();
    private readonly HttpSettings _settings;
    private readonly WaitingRoom _room;
    private readonly CancellationToken _stopping;
    private readonly Action<string, long> _onRefused;
    private volatile int _waiting;

    /// <param name="onRefused">See <see cref="FairWindow"/>.</param>
    public Admission(
        HttpSettings settings, MemoryBudget memory, Action<string, long> onRefused, CancellationToken stopping)
    {
        (_settings, Memory, _stopping) = (settings, memory, stopping);
        _room = new WaitingRoom(memory);
        _onRefused = onRefused;
        Lanes = new Lanes(settings);
        Windows = new FairWindows(settings, onRefused, stopping);
        memory.Returned += OnFreed;
    }

    public Lanes Lanes { get; }

    public FairWindows Windows { get; }

    public MemoryBudget Memory { get; }

    public int Waiting => _waiting + Windows.Waiting;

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
            : Enqueue(cost, timeout / 2, client is null ? new Requester("") : Requester.Of(client));
    }

    /// <summary>Reads a page or a chunk once it has its cost, and its turn in the window of reads.</summary>
    /// <param name="read">Gets the time that is left.</param>
    public async ValueTask<ClientReply> ScanAsync(
        HttpContext context, Cost cost, Work work, TimeSpan timeout, Func<TimeSpan, ValueTask<ClientReply>> read)
    {
        using var pass = await EnterAsync(cost, timeout, cost.IsUnderway ? null : context);
        if (pass.Refusal is { } reason)
            return new Unavailable(reason, _settings.RetryAfter);
        var from = Requester.Of(context);
        var left = pass.LeftOf(timeout);
        var window = Windows.Reads.WindowOf(work);
        using var turn = await (cost.IsUnderway
            ? window.EnterAsync(window.FlowOf(from.Client, work), work, left)
            : Windows.EnterAsync(window, from, work, left));
        if (turn.IsRefused)
            return Windows.Refusal;
        var reply = await read(turn.LeftOf(left));
        turn.Report(reply);
        return reply;
    }

    /// <summary>For a lane without a queue.</summary>
    public Pass EnterNow(in Cost cost) =>
        cost.Take() == Shortage.None ? new Pass(this, cost.Lane, cost.Permits) : Refuse(cost, Shortage.Permits);

    public Pass RefuseMemory()
    {
        Memory.CountRefusal();
        return new Pass { Refusal = MemoryLease.Refusal };
    }

    private ValueTask<Pass> Enqueue(in Cost cost, TimeSpan maxWait, in Requester from)
    {
        var began = _settings.TimeProvider.GetTimestamp();
        WaitingRoom.Waiter waiter;
        lock (_lock)
        {
            if (!_room.HasRoomFor(cost, from.Client))
                return new(Refuse(cost, Shortage.Memory));
            waiter = _room.Add(cost, from.Client);
            // A full fence: whoever frees something either sees the waiter, or has freed it before Admit looks.
            Interlocked.Increment(ref _waiting);
            Admit();
            if (waiter.Line.IsOverloaded && _settings.OverloadWait / 2 is { } brief && brief < maxWait)
                maxWait = brief;
        }

        return waiter.Task.IsCompleted
            ? new(new Pass(this, cost.Lane, cost.Permits))
            : WaitAsync(waiter, began, maxWait, from.Gone);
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
            if (waited >= FairWindow.LongWait && waiter.Line.Name.Client is { Length: > 0 } client)
                _onRefused(client, Work.Unit + cost.Unread);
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

        public TimeSpan LeftOf(TimeSpan timeout) => Turn.LeftOf(timeout, Waited);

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
