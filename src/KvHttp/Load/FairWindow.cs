namespace KvHttp.Load;

/// <summary>
/// Keeps the work in flight within a <see cref="WindowSize"/>. Further requests wait in a <see cref="FlowQueue{T}"/>
/// before anything is written, and are refused if their turn does not come in time. Thread-safe. Unless a request
/// has lately waited for room, none waits for the lock.
/// </summary>
/// <param name="onRefused">Gets the client and the cost of each request that has waited long and in vain.</param>
internal sealed class FairWindow(
    WindowLimits limits, TimeProvider time, Action<string, long> onRefused, WindowGroup? group = null)
{
    /// <summary>A request that gives up sooner, because of its short timeout, is no sign of overload.</summary>
    public static readonly TimeSpan LongWait = TimeSpan.FromMilliseconds(100);

    /// <summary>With so many requests of one flow waiting, their refusals take much of the processor.</summary>
    private const int Crowd = 256;

    /// <summary>About so many windows are served while a request with the default timeout may wait.</summary>
    private const int WaitingWindows = 3;

    private readonly long _createdAt = group?.CreatedAt ?? time.GetTimestamp();
    private readonly Lock _lock = new();
    private readonly Flows _flows = new(group?.Requests ?? new Lane(limits.MaxRequests, FairWindows.Overloaded));
    private readonly FlowQueue<QueuedWork> _queue = new();
    private readonly WindowSize? _size = limits.OverloadWait is { } wait ? new(limits, wait) : null;

    private Burst? _burst;
    private ITimer? _burstEnd;
    private volatile int _waiting;

    public int Waiting => _waiting;

    public long Size => _size?.Current ?? limits.MaxSize;

    /// <summary>The cost in flight.</summary>
    public long Load => _flows.Cost;

    private TimeSpan Now => time.GetElapsedTime(_createdAt);

    public Flow FlowOf(string client, in Work work) => _flows.Of(client, work);

    /// <param name="timeout">The request's remaining time, of which it may wait for half.</param>
    /// <param name="gone">Ends the wait when the client has left.</param>
    /// <param name="stopping">Ends the wait when the node stops.</param>
    public ValueTask<Turn> EnterAsync(
        Flow flow, in Work work, TimeSpan timeout, CancellationToken gone = default,
        CancellationToken stopping = default)
    {
        if (work.IsLarge)
            AdaptToDisks(work);
        var granted = Fit(work);
        return TryTake(flow, granted, out var load)
            ? new(TurnOf(flow, granted, load))
            : WaitAsync(new QueuedWork(flow, work, Now, timeout), gone, stopping);
    }

    /// <summary>Refuses work whose flow is being refused, and has enough waiting to keep the window full.</summary>
    public bool TryRefuse(string client, in Work work)
    {
        if (_waiting == 0 || _size?.IsOverloaded(Now) != true)
            return false;
        var waiting = FlowOf(client, work).Line.Requests.Count * work.Cost;
        if (waiting <= WaitingWindows * Math.Max(Size, limits.FirstSize))
            return false;
        onRefused(client, work.Cost);
        return true;
    }

    /// <summary>Takes room that is nobody else's due. The caller must <see cref="Return"/> it.</summary>
    public bool TryTake(Flow flow, in Work work, out long load)
    {
        load = 0;
        var mayGo = (_waiting == 0 && _flows.HasRoom(work, Size))
            || (!flow.IsWaiting && _flows.IsWithinShare(flow, work, Size));
        return mayGo && _flows.TryTake(flow, work, out load);
    }

    public void Return(Flow flow, long cost, int requests)
    {
        _flows.Return(flow, cost, requests);
        group?.OnReturned(this);
        if (_waiting > 0)
        {
            lock (_lock)
                Admit(flow);
        }
        else if (Load == 0 && _size?.IsUntried(Now) == false)
        {
            lock (_lock)
                _size.OnEmpty(Now);
        }
    }

    /// <summary>Lets the waiters use what another window of the group has returned to the ceiling.</summary>
    public void Admit()
    {
        lock (_lock)
            Admit(changed: null);
    }

    /// <summary>Sends each waiter to the window in which it now belongs.</summary>
    public void Regroup(Func<Work, FairWindow> windowOf)
    {
        lock (_lock)
        {
            foreach (var place in _queue.Places().ToList())
            {
                if (windowOf(place.Value.Work) is var window && window == this)
                    continue;
                _queue.Remove(place.Value.Flow.Line, place, cost: 0);
                place.Value.MovedTo = window;
                place.Value.SetResult(default);
            }

            _waiting = _queue.Count;
        }
    }

    /// <summary>For an operation that starts within the turn of its batch.</summary>
    public Departure Depart(in Work work, bool isAlone) => new(work, Now, Math.Max(Load, work.Cost), isAlone);

    /// <summary>Skips the sample if another thread has the lock: there are plenty of samples then.</summary>
    public void Learn(in Departure request, ClientReply reply)
    {
        if (_size is null || reply is Unavailable or Unsupported || !_lock.TryEnter())
            return;
        try
        {
            _size.OnAnswer(request, isServed: reply is not NotEnoughReplicas, Load, Now);
        }
        finally
        {
            _lock.Exit();
        }
    }

    /// <summary>Disks that are known to be slow need not be flooded before late answers shrink the window.</summary>
    private void AdaptToDisks(in Work work)
    {
        var load = Load + work.Cost;
        if (load <= WindowSize.Smallest || _size?.IsUntried(Now) != true || load <= limits.RoomOfDisks())
            return;
        lock (_lock)
            _size.LimitTo(limits.RoomOfDisks());
    }

    private async ValueTask<Turn> WaitAsync(QueuedWork queued, CancellationToken gone, CancellationToken stopping)
    {
        LinkedListNode<QueuedWork> place;
        ITimer timer;
        lock (_lock)
        {
            _size?.OnFull(Now, queued.Work);
            if (_queue.Count == 0)
                BeginQueue(queued);
            _burst?.OnQueued(queued);
            place = _queue.Add(queued.Flow.Line, queued);
            var due = TimeSpan.FromTicks(Math.Max(0, (queued.Arrived + RefusalDue(queued) - Now).Ticks));
            timer = time.CreateTimer(GiveUp, place, due, Timeout.InfiniteTimeSpan);
            // A full fence: whoever returns room either sees the waiter, or has returned it before Admit looks.
            Interlocked.Increment(ref _waiting);
            Admit(queued.Flow);
        }

        group?.OnQueued();
        using (timer)
        using (gone.UnsafeRegister(GiveUp, place))
        using (stopping.UnsafeRegister(GiveUp, place))
            await queued.Task;
        if (queued.MovedTo is not { } other)
            return await queued.Task;
        var flow = other.FlowOf(queued.Flow.Client, queued.Work);
        return await other.WaitAsync(new(flow, queued.Work, queued.Arrived, queued.Timeout), gone, stopping);
    }

    private void BeginQueue(QueuedWork first)
    {
        _burstEnd?.Dispose();
        _burst = _size?.IsCalm(first.Arrived) == true ? new Burst(Load, limits) : null;
        if (_burst is not null)
            _burstEnd = time.CreateTimer(EndBurst, _burst, first.MaxWait / 2, Timeout.InfiniteTimeSpan);

        void EndBurst(object? burst)
        {
            lock (_lock)
            {
                if (_size?.IsCalm(Now) == true)
                    ((Burst)burst!).End(Now);
                Admit(first.Flow);
            }
        }
    }

    /// <summary>
    /// Refusing a small request costs nearly as much as serving it. A crowd that retries at once is refused less often
    /// if it hears later, though still within its timeout.
    /// </summary>
    private static TimeSpan RefusalDue(QueuedWork queued) =>
        queued is { Flow.Line.Requests.Count: > Crowd, Work.IsLarge: false }
            ? queued.MaxWait + TimeSpan.FromSeconds(Math.Min(1, queued.MaxWait.TotalSeconds / 2))
            : queued.MaxWait;

    private void GiveUp(object? state)
    {
        var place = (LinkedListNode<QueuedWork>)state!;
        lock (_lock)
        {
            if (place.Value.Task.IsCompleted)
                return;
            Refuse(place, Now);
            Admit(place.Value.Flow);
        }
    }

    /// <param name="changed">A flow that may have fallen below its share.</param>
    private void Admit(Flow? changed)
    {
        var now = Now;
        _size?.Advance(now, time.GetUtcNow());
        var goesOn = true;
        while (goesOn && _queue.Next() is { } line)
            goesOn = TryDecide(NextOf(line, now), now, isItsTurn: true);
        for (goesOn = true; goesOn && changed is { IsWaiting: true };)
            goesOn = TryDecide(NextOf(changed.Line, now), now, isItsTurn: false);
        _waiting = _queue.Count;
    }

    /// <summary>If not all can be served, the newest goes first, since it has the most time left.</summary>
    private LinkedListNode<QueuedWork> NextOf(FlowQueue<QueuedWork>.Line line, TimeSpan now) =>
        IsStale(line.Requests.First!.Value, now) ? line.Requests.Last! : line.Requests.First;

    private bool IsStale(QueuedWork queued, TimeSpan now) =>
        (_size?.IsOverloaded(now) == true && now - queued.Arrived > queued.MaxWait / 2)
        || WouldBeLate(queued.Work, queued.Arrived + queued.Timeout - now, now);

    private bool WouldBeLate(in Work work, TimeSpan left, TimeSpan now) =>
        _size is not null && !_size.MayTakeItsChance(work, now) && !_size.CanFinish(work, left);

    /// <returns>False if the request must go on waiting.</returns>
    private bool TryDecide(LinkedListNode<QueuedWork> place, TimeSpan now, bool isItsTurn)
    {
        var queued = place.Value;
        var (flow, work, waited) = (queued.Flow, Fit(queued.Work), now - queued.Arrived);
        if (!(isItsTurn ? _flows.HasRoom(work, RoomAt(now)) : _flows.IsWithinShare(flow, work, Size)))
            return false;
        if (waited > queued.MaxWait || (waited > LongWait && WouldBeLate(work, queued.Timeout - waited, now)))
        {
            Refuse(place, now);
            return true;
        }

        if (!_flows.TryTake(flow, work, out var load))
            return false;
        _queue.Remove(flow.Line, place, isItsTurn ? work.Cost : 0);
        _burst?.OnStarted(queued);
        queued.SetResult(TurnOf(flow, work, load) with { Waited = waited });
        return true;
    }

    private long RoomAt(TimeSpan now) =>
        _burst is not null && _size?.IsOverloaded(now) == false ? Math.Max(Size, _burst.RoomAt(now)) : Size;

    private void Refuse(LinkedListNode<QueuedWork> place, TimeSpan now)
    {
        var queued = place.Value;
        _queue.Remove(queued.Flow.Line, place, cost: 0);
        if (now - queued.Arrived >= LongWait)
        {
            _size?.OnOverload(now);
            onRefused(queued.Flow.Client, queued.Work.Cost);
        }

        queued.SetResult(default);
    }

    private Work Fit(in Work work) => work with
    {
        Cost = work.IsDivisible ? Math.Min(work.Cost, Size) : work.Cost,
        Requests = Math.Max(1, Math.Min(work.Requests, _flows.MaxRequestsOfOne)),
    };

    private Turn TurnOf(Flow flow, in Work work, long load) =>
        new(this, flow, new Departure(work, Now, load, IsAlone: load == work.Cost));
}
