using System.Collections.Concurrent;

namespace KvPlatform.Loops;

/// <summary>
/// A thread that runs short pieces of work until none is left, and then sleeps. What that work posts stays on the
/// thread, which saves waking another for each step of a request. So the work must neither block nor take long.
/// Thread-safe. No work is ever dropped: once the loop is disposed, the pool runs it.
/// </summary>
internal sealed class Loop : IDisposable
{
    /// <summary>The most work between two looks at the outside. An actor that always has mail never ends.</summary>
    internal const int MaxInTurn = 1024;

    [ThreadStatic]
    private static Loop? _own;

    private readonly bool _mayBlock;
    private readonly ConcurrentQueue<Item> _posted = new();
    private readonly ManualResetEventSlim _bell = new(initialState: false, spinCount: 0);
    private readonly TaskCompletionSource _ended = new(TaskCreationOptions.RunContinuationsAsynchronously);

    // Only the loop's thread touches these.
    private readonly Queue<Item> _prompt = new();
    private readonly Queue<Item> _gathering = new();
    private readonly TimerWheel _timers;

    private volatile IThreadPoolWorkItem? _running;
    private long _steps;

    /// <summary>The threads that have stepped aside, and have yet to finish their work.</summary>
    private int _aside;

    private bool _isAsleep;
    private volatile bool _isDisposed;
    private bool _hasEnded;

    /// <param name="mayBlock">Its work may block, so it is never <see cref="Current"/>, and gets no other.</param>
    /// <param name="readsSockets">It serves <see cref="LoopStream"/>s, if the system allows that.</param>
    /// <param name="tick">The step of its timers; null = <see cref="TimerWheel.DefaultTick"/>.</param>
    public Loop(string name, bool mayBlock = false, bool readsSockets = false, TimeSpan? tick = null)
    {
        Name = name;
        _mayBlock = mayBlock;
        _timers = new TimerWheel(this, tick ?? TimerWheel.DefaultTick);
        Poller = readsSockets ? SocketPoller.TryCreate() : null;
        try
        {
            StartThread();
        }
        catch
        {
            Poller?.Dispose();
            throw;
        }
    }

    /// <summary>The loop on which the caller runs; null on any other thread.</summary>
    public static Loop? Current => _own is { _mayBlock: false } loop ? loop : null;

    public bool IsOwnThread => _own == this;

    public string Name { get; }

    /// <summary>The work that runs now, if any, and how many pieces have begun. Both stand still in a hang.</summary>
    public (IThreadPoolWorkItem? Work, long Steps) Position => (_running, Volatile.Read(ref _steps));

    /// <summary>Gets what <see cref="MustNotBlock"/> was called for, on the calling thread.</summary>
    public Action<string>? OnBlocked { get; set; }

    /// <summary>Set by whoever watches the loop. It should then get no new sockets.</summary>
    public bool IsStuck
    {
        get => Volatile.Read(ref field);
        set => Volatile.Write(ref field, value);
    }

    /// <summary>Null if it reads no sockets.</summary>
    public SocketPoller? Poller { get; }

    /// <summary>Completes when the loop has let go of its thread and all that it holds.</summary>
    public Task Ended => _ended.Task;

    /// <summary>Queues work for the calling thread if that is a loop, else for the pool.</summary>
    public static void Queue(IThreadPoolWorkItem work)
    {
        if (Current is { } loop)
            loop.Post(work);
        else
            ToPool(work);
    }

    /// <summary>Sets a timer of the caller's loop, which rings once, on that loop, up to a tick late.</summary>
    /// <returns>Null on any other thread.</returns>
    public static ITimer? TrySetTimer(TimeSpan delay, TimerCallback callback, object? state) =>
        Current?._timers.Add(delay, callback, state);

    /// <summary>Whoever awaits it on a loop goes on in the pool.</summary>
    public static ThreadSwitch Leave() => new(target: null, isNeeded: Current is not null);

    /// <summary>
    /// Call it before a rare wait that cannot be avoided. On a loop, a new thread takes the loop over, and the caller's
    /// thread ends once its piece of work is done.
    /// </summary>
    public static void StepAside()
    {
        if (Current is not { } loop)
            return;
        var work = loop._running;
        Interlocked.Increment(ref loop._aside);
        loop._running = null;
        try
        {
            loop.StartThread();
            _own = null;
        }
        catch (OutOfMemoryException)
        {
            // The runtime's word for a process that is out of threads. The loop then waits with its work.
            loop._running = work;
            Interlocked.Decrement(ref loop._aside);
        }
    }

    /// <summary>Marks code that no loop may reach. If one does, that is reported, and the loop goes on.</summary>
    /// <param name="call">What is about to happen, such as "a sync of a file".</param>
    public static void MustNotBlock(string call)
    {
        if (Current is not { } loop)
            return;
        StepAside();
        loop.OnBlocked?.Invoke(call);
    }

    public void Post(IThreadPoolWorkItem work, WorkKind kind = WorkKind.Prompt)
    {
        if (IsOwnThread)
            Take(new Item(work, kind));
        else
            PostForNextTurn(work, kind);
    }

    /// <summary>Even if the loop itself posts it, the work waits until all that is queued has run.</summary>
    public void PostForNextTurn(IThreadPoolWorkItem work, WorkKind kind = WorkKind.Prompt)
    {
        _posted.Enqueue(new Item(work, kind));
        // Wake is a full fence: either this thread sees the end, or the ending thread sees the work.
        Wake();
        if (Volatile.Read(ref _hasEnded))
            PassOnPosted();
    }

    /// <summary>
    /// Lets the prompt work that is queued run before the caller goes on with something long. Does nothing on another
    /// thread. Only for a loop that may block.
    /// </summary>
    public void RunQueued()
    {
        for (var left = MaxInTurn; left > 0 && IsOwnThread && _prompt.TryDequeue(out var item); left--)
            item.Work.Execute();
    }

    /// <summary>Does not wait for the thread.</summary>
    public void Dispose()
    {
        _isDisposed = true;
        Wake();
    }

    private static void ToPool(IThreadPoolWorkItem work) =>
        ThreadPool.UnsafeQueueUserWorkItem(work, preferLocal: false);

    private void StartThread() => new Thread(Serve) { Name = Name, IsBackground = true }.UnsafeStart();

    private void Serve()
    {
        _own = this;
        var clean = ExecutionContext.Capture()!;
        while (!_isDisposed)
        {
            Wait();
            while (_posted.TryDequeue(out var posted))
                Take(posted);
            _timers.Advance();
            if (!RunTurn(clean))
            {
                Interlocked.Decrement(ref _aside);
                return;
            }
        }

        End();
    }

    /// <summary>Sleeps unless there is work, and looks at the sockets in any case.</summary>
    private void Wait()
    {
        var isIdle = _prompt.Count + _gathering.Count == 0;
        // A full fence: either this thread sees the work, or its poster sees the sleep.
        Interlocked.Exchange(ref _isAsleep, isIdle);
        var timeout = isIdle && _posted.IsEmpty && !_isDisposed ? _timers.TimeLeft : 0;
        if (Poller is not null)
            Poller.Poll(timeout);
        else if (timeout != 0 && _bell.Wait(timeout))
            _bell.Reset();
        Volatile.Write(ref _isAsleep, false);
    }

    private void Wake()
    {
        if (!Interlocked.Exchange(ref _isAsleep, false))
            return;
        if (Poller is not null)
            Poller.Wake();
        else
            _bell.Set();
    }

    private void Take(Item item) => (item.Kind == WorkKind.Gathering ? _gathering : _prompt).Enqueue(item);

    /// <param name="clean">Each piece begins without the ambient state of the former one, as in the pool.</param>
    /// <returns>False if this thread has stepped aside, and must leave the loop's fields alone.</returns>
    private bool RunTurn(ExecutionContext clean)
    {
        for (var left = MaxInTurn; left > 0; left--)
        {
            if (!_prompt.TryDequeue(out var item) && !_gathering.TryDequeue(out item))
                return true;
            if (item.Kind == WorkKind.MayWait && Volatile.Read(ref _aside) > 0)
            {
                ToPool(item.Work);
                continue;
            }

            Volatile.Write(ref _steps, _steps + 1);
            _running = item.Work;
            item.Work.Execute();
            if (!IsOwnThread)
                return false;
            _running = null;
            ExecutionContext.Restore(clean);
        }

        // Prompt work may never run out.
        while (_gathering.TryDequeue(out var overdue))
            _prompt.Enqueue(overdue);
        return true;
    }

    private void End()
    {
        _timers.RingAll();
        _own = null;
        Interlocked.Exchange(ref _hasEnded, true);
        while (_prompt.TryDequeue(out var item) || _gathering.TryDequeue(out item))
            ToPool(item.Work);
        PassOnPosted();
        Poller?.Dispose();
        _ended.SetResult();
    }

    private void PassOnPosted()
    {
        while (_posted.TryDequeue(out var item))
            ToPool(item.Work);
    }

    private readonly record struct Item(IThreadPoolWorkItem Work, WorkKind Kind);
}
