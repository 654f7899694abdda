namespace KvHttp.Load;

/// <summary>
/// The one queue in which a node's requests wait for their window and their ceilings. Flows that need the same window
/// and ceiling form a lane. The lanes take turns, and so do the flows of a lane. A lane's next request needs its own
/// ceiling, then its window, and then its group's ceiling. These are kept from the later lanes, up to the first that it
/// lacks, so none starves. Thread-safe.
/// </summary>
internal sealed class FairQueue(HttpSettings settings, CancellationToken stopping)
{
    /// <summary>A request that gives up sooner, because of its short timeout, is no sign of overload.</summary>
    public static readonly TimeSpan LongWait = TimeSpan.FromMilliseconds(100);

    /// <summary>With this many requests of one flow waiting, their refusals take much CPU time.</summary>
    private const int Crowd = 256;

    private readonly long _createdAt = settings.TimeProvider.GetTimestamp();
    private readonly List<Lane> _lanes = [];
    private readonly List<FairWindow> _full = [];
    private ITimer? _review;
    private volatile int _count;

    /// <summary>Also guards the windows' sizes. While the queue is empty, no request waits for the lock.</summary>
    public Lock Lock { get; } = new();

    public int Count => _count;

    public TimeSpan Now => settings.TimeProvider.GetElapsedTime(_createdAt);

    public Unavailable Overloaded { get; } = new(FairWindows.Overloaded, settings.RetryAfter);

    public async ValueTask<Turn> WaitAsync(QueuedWork queued, Requester from)
    {
        ITimer timer;
        lock (Lock)
        {
            _review ??= settings.TimeProvider.CreateTimer(_ => Review(), null, LongWait, LongWait);
            Add(queued);
            timer = settings.TimeProvider.CreateTimer(GiveUp, queued, RefusalDue(queued), Timeout.InfiniteTimeSpan);
            Admit(queued.Flow);
        }

        using (timer)
        using (from.Gone.UnsafeRegister(GiveUp, queued))
        using (from.IsUnderway ? default : stopping.UnsafeRegister(GiveUp, queued))
        {
            var turn = await queued.Task;
            if (from.IsInCrowd)
                from.Trail?.AddCrowd(Now - queued.Arrived);
            else
                from.Trail?.AddAdmission(Now - queued.Arrived);
            return turn;
        }
    }

    /// <param name="changed">A flow that may have fallen below its share, and then need not wait for its turn.</param>
    public void Admit(Flow? changed)
    {
        lock (Lock)
        {
            var now = Now;
            _full.Clear();
            _lanes.ForEach(static lane => lane.Ceiling?.Reserved = 0);
            _lanes.ForEach(static lane => lane.Window.Group.Requests.Reserved = 0);
            var blocked = 0;
            while (blocked < _lanes.Count)
            {
                if (!TryServe(_lanes[blocked], now))
                    blocked++;
            }

            while (changed is { Waiting.Count: > 0 })
            {
                if (!TryDecide(changed.Window.NextOf(changed, now), now, isItsTurn: false))
                    break;
            }
        }
    }

    /// <summary>
    /// Refusing a small request costs nearly as much as serving it. A crowd that retries at once is refused less often
    /// if it hears later, though still within its timeout.
    /// </summary>
    private static TimeSpan RefusalDue(QueuedWork queued) =>
        queued is { Flow.Waiting.Count: > Crowd, Work.IsLarge: false }
            ? queued.MaxWait + TimeSpan.FromSeconds(Math.Min(1, queued.MaxWait.TotalSeconds / 2))
            : queued.MaxWait;

    /// <summary>Work with a ceiling uses its share in its turn: afterwards its own reservation is in the way.</summary>
    private static bool HasRoomInTurn(FairWindow window, QueuedWork queued, in Work work, TimeSpan now) =>
        window.HasRoom(work) || window.EndsBurst(queued, now)
        || (work.Ceiling is not null && window.IsWithinShare(queued.Flow, work));

    private bool TryServe(Lane lane, TimeSpan now)
    {
        var (window, ceiling, flows) = lane;
        lane.LacksOnlyCeiling &= !_full.Contains(window);
        if (flows.First?.Value is not { } flow || _full.Contains(window))
            return false;
        window.Advance(now);
        var queued = window.NextOf(flow, now);
        if (ceiling is not null && !window.HasRoom(queued.Work))
            window.OnFull(queued.Work);
        var work = window.Fit(queued.Work);
        var lacksCeiling = work.LacksPermits;
        if (!lacksCeiling && TryDecide(queued, now, isItsTurn: true))
            return true;

        lane.LacksOnlyCeiling = lacksCeiling && window.HasRoom(work);
        ceiling?.Reserved += work.Permits;
        if (lacksCeiling)
            return false;
        _full.Add(window);
        if (HasRoomInTurn(window, queued, work, now) && window.IsWithinFlowLimit(flow, work))
            window.Group.Requests.Reserved += work.Requests;
        return false;
    }

    /// <returns>False if the request must go on waiting.</returns>
    private bool TryDecide(QueuedWork queued, TimeSpan now, bool isItsTurn)
    {
        var flow = queued.Flow;
        var window = queued.Flow.Window;
        var work = window.Fit(queued.Work);
        if (!(isItsTurn ? HasRoomInTurn(window, queued, work, now) : window.IsWithinShare(flow, work)))
            return false;
        if (window.IsTooLate(queued, now))
        {
            Refuse(queued, now);
            return true;
        }

        if (!window.TryTake(flow, work, out var turn))
            return false;
        if (isItsTurn)
            MoveToEnd(flow);
        Remove(queued);
        queued.SetResult(turn with { Waited = now - queued.Arrived });
        return true;
    }

    /// <summary>Replicas may turn out to be slow, or recover, while a request is already waiting.</summary>
    private void Review()
    {
        lock (Lock)
        {
            foreach (var lanes in _lanes.ToLookup(lane => lane.Window.Group))
            {
                var promptWait = lanes.Key.PromptWait();
                foreach (var queued in lanes.SelectMany(lane => lane.Flows).SelectMany(flow => flow.Waiting).ToList())
                    Move(queued, lanes.Key.WindowOf(queued.Work, promptWait));
            }

            Admit(changed: null);
            if (_count > 0)
                return;
            _review?.Dispose();
            _review = null;
        }
    }

    private void Move(QueuedWork queued, FairWindow window)
    {
        if (window == queued.Flow.Window)
            return;
        Remove(queued);
        queued.Flow = window.FlowOf(queued.Flow.Client, queued.Work);
        Add(queued);
    }

    private void GiveUp(object? state)
    {
        lock (Lock)
        {
            if (state is not QueuedWork { Task.IsCompleted: false } queued)
                return;
            Refuse(queued, Now);
            Admit(queued.Flow);
        }
    }

    private void Refuse(QueuedWork queued, TimeSpan now)
    {
        Remove(queued);
        var lane = queued.Flow.Lane;
        if (now - queued.Arrived >= LongWait)
            lane.Window.OnRefused(queued, now, isOverload: !lane.LacksOnlyCeiling);
        var refusal = stopping.IsCancellationRequested ? Overloaded with { Detail = Admission.Stopping }
            : lane.LacksOnlyCeiling ? Overloaded with { Detail = lane.Ceiling!.WhyFull }
            : Overloaded;
        queued.SetResult(new Turn { Refusal = refusal });
    }

    private void Add(QueuedWork queued)
    {
        var flow = queued.Flow;
        if (!_lanes.Contains(flow.Lane))
            _lanes.Add(flow.Lane);
        if (flow.Waiting.Count == 0)
            flow.Lane.Flows.AddLast(flow.Place);
        flow.Waiting.AddLast(queued.Place);
        // Work with a ceiling may lack only that, which shows in its turn.
        if (flow.Lane.Ceiling is null)
            flow.Window.OnFull(queued.Work);
        flow.Window.WaitingCost += queued.Work.Cost;
        // A full fence: whoever returns room either sees the waiter, or has returned it before Admit looks.
        Interlocked.Increment(ref _count);
    }

    private void Remove(QueuedWork queued)
    {
        var flow = queued.Flow;
        flow.Waiting.Remove(queued.Place);
        if (flow.Waiting.Count == 0)
            flow.Lane.Flows.Remove(flow.Place);
        flow.Window.WaitingCost -= queued.Work.Cost;
        _count--;
    }

    private void MoveToEnd(Flow flow)
    {
        flow.Lane.Flows.Remove(flow.Place);
        flow.Lane.Flows.AddLast(flow.Place);
        _lanes.Remove(flow.Lane);
        _lanes.Add(flow.Lane);
    }
}
