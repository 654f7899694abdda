namespace Simulator;

/// <summary>
/// One run of a node's program, from its start to its end: the work that is ready in it, and what happens to it. It
/// has one virtual processor.
/// </summary>
internal sealed class SimulatedProcess
{
    // Weak: what is static, as a pool of connections, keeps for ever the flow in which it was made.
    private static readonly AsyncLocal<WeakReference<SimulatedProcess>?> Flow = new();

    private readonly List<IRunnable> _ready = [];
    private readonly ExecutionContext _flow;
    private readonly Queue<WorldEvent> _missed = new();
    private readonly Dictionary<IRunnable, TimeSpan> _restsUntil = [];
    private TimeSpan _rest;
    private IRunnable? _running;

    /// <param name="clock">Of the machine.</param>
    /// <param name="seed">For its chance.</param>
    public SimulatedProcess(SimulationWorld world, SimulatedNode? node, NodeClock clock, int seed)
    {
        World = world;
        Node = node;
        Clock = clock;
        Random = new Random(seed);
        GoesOnSince = world.Now;
        Context = new SimulationContext(this);
        TimeProvider = new SimulatedTimeProvider(this);
        _flow = CaptureFlow();
    }

    /// <summary>Whose code runs in this thread, also if it has gone on in the pool; null if nobody's.</summary>
    public static SimulatedProcess? Running =>
        Flow.Value is { } running && running.TryGetTarget(out var process) ? process : null;

    public SimulationWorld World { get; }

    /// <summary>Null for the world's own process, which never ends.</summary>
    public SimulatedNode? Node { get; }

    public NodeClock Clock { get; }

    /// <summary>The clock for code that is no actor; its timers belong to this process.</summary>
    public TimeProvider TimeProvider { get; }

    /// <summary>The chance of the program itself: another one in every run of it.</summary>
    public Random Random { get; }

    /// <summary>For code that is no actor: it goes on as work of this process.</summary>
    public SimulationContext Context { get; }

    public bool IsDead { get; private set; }

    /// <summary>As after SIGSTOP.</summary>
    public bool IsStopped { get; private set; }

    /// <summary>When it has begun, or was last continued.</summary>
    public TimeSpan GoesOnSince { get; private set; }

    /// <summary>Happens when the process dies, before anything else can.</summary>
    public event Action? Died;

    /// <summary>Whether a <see cref="Rest"/> also delays the messages that arrive after the actor's turn.</summary>
    public bool RestsWhenIdle { get; set; }

    public int ReadyCount => _ready.Count;

    /// <summary>When the processor is free again, in ticks of the world.</summary>
    public long BusyUntil { get; private set; }

    public bool HasWork => _ready.Count > 0 && !IsStopped;

    /// <summary>Runs code that is no actor in this process, and the world until its task has completed.</summary>
    /// <exception cref="SimulationException">It has not within the time.</exception>
    public void Run(Func<Task> code, TimeSpan atMost) => World.Await(Begin(code), atMost);

    /// <inheritdoc cref="Run(Func{Task}, TimeSpan)"/>
    public T Run<T>(Func<Task<T>> code, TimeSpan atMost)
    {
        var task = Begin(code);
        World.Await(task, atMost);
        return task.Result;
    }

    /// <summary>Begins code that is no actor; it goes on while the world runs.</summary>
    public T Begin<T>(Func<T> code)
    {
        World.VerifyThread();
        var result = default(T);
        Enter(() => Context.Run(() => result = code()));
        return result!;
    }

    /// <summary>Adds work; it runs in an order that is drawn.</summary>
    public void MakeReady(IRunnable work)
    {
        World.VerifyThread();
        if (IsDead)
            return;
        var rest = ReferenceEquals(work, _running) ? _rest
            : _restsUntil.Remove(work, out var until) ? until - World.Now
            : TimeSpan.Zero;
        if (rest > TimeSpan.Zero)
        {
            World.After(rest, () => MakeReady(work), this);
            return;
        }

        _ready.Add(work);
    }

    /// <summary>Runs one piece of the ready work.</summary>
    public void RunTurn(int index, long cost)
    {
        var work = _ready[index];
        var last = _ready.Count - 1;
        _ready[index] = _ready[last];
        _ready.RemoveAt(last);
        BusyUntil = World.Ticks + cost;
        _running = work;
        _rest = TimeSpan.Zero;
        if (work is Mailbox { MessageQueue: IBlockable queue } && queue.MayBlockInNextTurn())
            BeginBlocking(work);
        else
            Enter(work.Run);
        if (RestsWhenIdle && _rest > TimeSpan.Zero)
            _restsUntil[work] = World.Now + _rest;
        _running = null;
        _rest = TimeSpan.Zero;
    }

    /// <summary>
    /// Code of the process blocks its thread: other work of it has its turns until the condition holds. The rest of the
    /// world stands still.
    /// </summary>
    /// <exception cref="SimulationException">Nothing is left to do that could let it hold.</exception>
    public void WaitUntil(Func<bool> condition)
    {
        World.VerifyThread();
        using var context = NoContext.Enter();
        var (running, rest, busyUntil) = (_running, _rest, BusyUntil);
        while (!condition())
        {
            if (PoolGate.Drain())
                continue;
            if (_ready.Count == 0)
                throw new SimulationException($"code of {Name} blocks for ever: {Environment.StackTrace}");
            RunTurn(World.Order.Next(_ready.Count), 0);
        }

        (_running, _rest, BusyUntil) = (running, rest, busyUntil);
    }

    /// <summary>
    /// What runs now blocks its thread for so long: the actor has no turn until then. What it has sent is on its way
    /// already, others go on.
    /// </summary>
    public void Rest(TimeSpan time) => _rest += time;

    /// <summary>Lets something happen once the monotonic clock has advanced by the delay.</summary>
    public WorldEvent SetTimer(TimeSpan delay, Action action)
    {
        var timer = World.After(Clock.TrueTime(delay), action, this);
        timer.Omitted = Clock.Omitted;
        return timer;
    }

    /// <summary>Lets an event happen now, or when the process goes on, or never.</summary>
    public void Receive(WorldEvent @event)
    {
        if (IsStopped)
            _missed.Enqueue(@event);
        else if (@event.Omitted < Clock.Omitted)
            Postpone(@event);
        else if (!IsDead)
            Enter(@event.Happen);
    }

    /// <summary>Stops the process where it is, as SIGSTOP does.</summary>
    public void Stop() => IsStopped = !IsDead;

    /// <summary>Lets it go on; what it has missed happens now.</summary>
    public void Continue()
    {
        if (IsStopped)
            GoesOnSince = World.Now;
        IsStopped = false;
        while (!IsStopped && _missed.TryDequeue(out var @event))
            Receive(@event);
    }

    /// <summary>Nothing of it runs ever again.</summary>
    public void Die()
    {
        if (IsDead)
            return;
        IsDead = true;
        IsStopped = false;
        _ready.Clear();
        _missed.Clear();
        Died?.Invoke();
        Died = null;
    }

    public string Describe(int index) => $"{Name} {_ready[index]}";

    private string Name => Node?.Name ?? "world";

    /// <summary>A timer has stood still for as long as the monotonic clock.</summary>
    private void Postpone(WorldEvent timer)
    {
        var due = timer.Time + Clock.Omitted - timer.Omitted!.Value;
        timer.Omitted = Clock.Omitted;
        World.Events.Add(timer, Math.Max(due, World.Ticks));
    }

    private void BeginBlocking(IRunnable work) => BlockingTurn.Begin(this, () => Enter(work.Run));

    private void Enter(Action code) => ExecutionContext.Run(_flow, static code => ((Action)code!)(), code);

    private ExecutionContext CaptureFlow()
    {
        var outer = Flow.Value;
        Flow.Value = new WeakReference<SimulatedProcess>(this);
        var flow = ExecutionContext.Capture();
        Flow.Value = outer;
        return flow!;
    }
}
