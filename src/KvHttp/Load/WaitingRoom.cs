namespace KvHttp.Load;

/// <summary>
/// Where requests wait for memory. For each use, a client has a line for small requests and one for large ones, and the
/// lines take turns. What the first of a line lacks is kept from those with a later turn, so none starves. Thread-safe.
/// </summary>
/// <param name="onRefused">See <see cref="FairWindow"/>.</param>
internal sealed class WaitingRoom(
    HttpSettings settings, MemoryBudget memory, Action<string, long> onRefused, CancellationToken stopping)
{
    private readonly Lock _lock = new();
    private readonly LinkedList<Line> _turns = [];
    private readonly Dictionary<object, Line> _lines = [];
    private MemoryLease? _overtaker;
    private long _unread;
    private volatile int _count;

    public int Count => _count;

    public bool TryEnter(in MemoryNeed need) => _count == 0 && need.Lease.TryAdmit(need.Bytes);

    /// <param name="timeout">The request's remaining time, of which it may wait for half.</param>
    public ValueTask<Pass> EnterAsync(in MemoryNeed need, in Requester from, TimeSpan timeout) =>
        TryEnter(need) ? default : WaitAsync(need, from, timeout / 2);

    public Pass Refuse()
    {
        if (stopping.IsCancellationRequested)
            return new Pass(Admission.Stopping);
        memory.CountRefusal();
        return new Pass(MemoryLease.Refusal);
    }

    /// <summary>A response that is underway has read its chunk, so another may overtake.</summary>
    public void EndOvertaking(MemoryLease lease)
    {
        if (Interlocked.CompareExchange(ref _overtaker, null, lease) == lease)
            OnReturned();
    }

    public void OnReturned()
    {
        if (_count == 0)
            return;
        lock (_lock)
            Admit();
    }

    private async ValueTask<Pass> WaitAsync(MemoryNeed need, Requester from, TimeSpan maxWait)
    {
        var began = settings.TimeProvider.GetTimestamp();
        if (TryAdd(need, from) is not var (line, place))
            return Refuse();
        var admitted = place.Value.Admitted.Task;
        if (line.IsOverloaded && settings.OverloadWait / 2 is { } brief && brief < maxWait)
            maxWait = brief;
        using var end =
            CancellationTokenSource.CreateLinkedTokenSource(from.Gone, from.IsUnderway ? default : stopping);
        // However the wait ends, only the waiter's state under the lock says whether it was admitted.
        await admitted.WaitAsync(maxWait > TimeSpan.Zero ? maxWait : TimeSpan.Zero, settings.TimeProvider, end.Token)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);
        var waited = settings.TimeProvider.GetElapsedTime(began);
        from.Trail?.AddAdmission(waited);
        lock (_lock)
        {
            if (admitted.IsCompleted)
                return new Pass(Refusal: null, waited);
            line.IsOverloaded |= waited >= settings.OverloadWait && !end.IsCancellationRequested;
            if (waited >= FairQueue.LongWait && from.Client.Length > 0)
                onRefused(from.Client, Work.Unit + need.Unread);
            Remove(line, place);
            Admit();
            return Refuse();
        }
    }

    /// <summary>Waiting bodies may add up to one more budget, whose last eighth is for clients without any.</summary>
    private (Line, LinkedListNode<Waiter>)? TryAdd(in MemoryNeed need, in Requester from)
    {
        // A response that is underway queues alone, since one ahead of it might be waiting for its memory.
        object name = from.IsUnderway ? need.Lease : (need.Use, need.IsLarge, from.Client);
        lock (_lock)
        {
            var reserved = _lines.TryGetValue(name, out var line) ? memory.Limit / 8 : 0;
            if (_unread > 0 && need.Unread > Math.Max(0, memory.Limit - reserved - _unread))
                return null;
            line ??= _lines[name] = new Line(name, from.IsUnderway);
            if (line.Waiters.Count == 0)
                _turns.AddLast(line.Turn);
            var place = line.Waiters.AddLast(new Waiter(need, new(TaskCreationOptions.RunContinuationsAsynchronously)));
            _unread += need.Unread;
            // A full fence: whoever returns memory either sees the waiter, or has returned it before Admit looks.
            Interlocked.Increment(ref _count);
            Admit();
            return (line, place);
        }
    }

    private void Remove(Line line, LinkedListNode<Waiter> place)
    {
        line.Waiters.Remove(place);
        _unread -= place.Value.Need.Unread;
        _count--;
        if (line.Waiters.Count > 0)
            return;
        _turns.Remove(line.Turn);
        _lines.Remove(line.Name);
    }

    private void Admit()
    {
        LinkedListNode<Line>? blocked = null;
        while ((blocked is null ? _turns.First : blocked.Next) is { Value: var line })
        {
            var (need, admitted) = line.Waiters.First!.Value;
            // Small requests keep their share, and responses that are underway go on one at a time.
            var mayOvertake = line.IsUnderway ? _overtaker is null : !need.IsLarge && memory.HasSmallShare;
            if ((blocked is not null && need.Bytes > 0 && !mayOvertake) || !need.Lease.TryAdmit(need.Bytes))
            {
                blocked = line.Turn;
                continue;
            }

            if (blocked is not null && line.IsUnderway)
                _overtaker = need.Lease;
            _turns.Remove(line.Turn);
            _turns.AddLast(line.Turn);
            Remove(line, line.Waiters.First);
            admitted.SetResult();
        }

        memory.IsShort = blocked is not null;
    }

    private sealed record Waiter(MemoryNeed Need, TaskCompletionSource Admitted);

    private sealed record Line(object Name, bool IsUnderway)
    {
        public LinkedListNode<Line> Turn => field ??= new(this);

        public LinkedList<Waiter> Waiters { get; } = [];

        /// <summary>A request has waited long and in vain, and the line has not been empty since.</summary>
        public bool IsOverloaded { get; set; }
    }
}
