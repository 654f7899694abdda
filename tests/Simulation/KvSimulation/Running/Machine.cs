using Akka.Actor;
using KvNode;
using KvNode.Hints;
using KvNode.Membership;
using KvNode.Requests;
using KvNode.Settings;
using KvNode.Watches;
using KvSimulation.Health;
using KvSimulation.Listening;

namespace KvSimulation.Running;

/// <summary>
/// One machine with its node: the production <see cref="NodeHost"/> on a simulated network, disk and clock. Whatever
/// ends the process, it is started again a while later, as a service manager does it: ever later while it cannot start.
/// </summary>
internal sealed class Machine
{
    private static readonly TimeSpan RestartAfter = TimeSpan.FromSeconds(1);

    private static readonly TimeSpan DrainStep = TimeSpan.FromMilliseconds(10);

    private readonly SimulationWorld _world;
    private readonly Action<string> _tell;
    private readonly NodeLoggers _loggers;
    private readonly List<Action> _onServing = [];
    private TimeSpan? _heldDownFor;
    private int _open;
    private int _failedStarts;

    /// <param name="address">Its name in the ring.</param>
    /// <param name="tell">Gets what happens to it, for the history.</param>
    /// <param name="loggersOf">Makes what reads its node's log.</param>
    public Machine(
        SimulationWorld world, int number, string address, NodeConfig config, Action<string> tell,
        Func<SimulatedNode, NodeLoggers> loggersOf)
    {
        _world = world;
        Config = config;
        _tell = tell;
        Number = number;
        Hardware = world.Node(address);
        _loggers = loggersOf(Hardware);
        Clock = new WallClock(Hardware.Clock);
        Disk = new DiskRecord(world, Hardware.Disk);
        // A new one runs already.
        Hardware.Kill();
    }

    public int Number { get; }

    /// <summary>Happens before each start: the disk is as the end of the process before has left it.</summary>
    public event Action? Starting;

    /// <summary>Happens before <see cref="LosePower"/> takes anything from the disk.</summary>
    public event Action? LosingPower;

    public event Action? Erased;

    /// <summary>Its node has served, and has ended although nobody has stopped it.</summary>
    public event Action? EndedUnasked;

    public UnsyncedLoss PowerLossTakes { get; set; } = UnsyncedLoss.Suffix;

    /// <summary>For its next start.</summary>
    public NodeConfig Config { get; set; }

    /// <summary>For its next start, with any configuration; null = it names none.</summary>
    public string? Zone { get; set; }

    /// <summary>Of its last start; null before the first.</summary>
    public NodeConfig? StartedWith { get; private set; }

    /// <summary>Why the last start on this folder has failed; null = it has not.</summary>
    public string? StartFailure { get; private set; }

    /// <summary>False = it is spare or gone, and nothing starts it.</summary>
    public bool IsInUse { get; set; } = true;

    public string Address => Hardware.Name;

    public SimulatedNode Hardware { get; }

    public DiskRecord Disk { get; }

    /// <summary>What its node takes for the time of day.</summary>
    public WallClock Clock { get; }

    /// <summary>Its node refuses versions that are further ahead.</summary>
    public TimeSpan MaxDrift { get; private set; }

    /// <summary>Of its last start.</summary>
    public WatchSettings Watch { get; private set; } = null!;

    /// <summary>Of the reads that its node makes by itself.</summary>
    public TimeSpan Deadline { get; private set; }

    /// <summary>When its node last began to serve.</summary>
    public TimeSpan ServesSince { get; private set; }

    /// <summary>Whether its node has begun to serve more than once.</summary>
    public bool HasRestarted => Extra.Count > 1;

    /// <summary>The node while it serves.</summary>
    public NodeHost? Node { get; private set; }

    /// <summary>The listener of the last process that has served.</summary>
    public Listener Listener { get; private set; } = null!;

    /// <summary>The last <c>Kv-Time</c> that its node has told the clients, minus the true time.</summary>
    public TimeSpan ToldOffset { get; set; }

    public bool IsUp => Node is not null;

    /// <summary>What the reads of each of its runs have asked beyond what they needed.</summary>
    public List<ExtraAsks> Extra { get; } = [];

    /// <summary>What has become of the hints of each of its runs.</summary>
    public List<HintCounters> Hints { get; } = [];

    /// <summary>The node keeps nothing for others.</summary>
    public bool HasNoHints => Node?.Replication.Hints is not HintBuffer { Counters.Pending.Count: > 0 };

    /// <summary>Nobody is served any more, or soon nobody: also when the node has decided so by itself.</summary>
    public bool IsEnding =>
        Node is null || Node.Status.IsStopping || CoordinatedShutdown.Get(Node.System).ShutdownReason is not null;

    /// <summary>As in the history.</summary>
    public static string Names(IEnumerable<Machine> machines) =>
        string.Join(" ", machines.Select(machine => $"n{machine.Number}"));

    /// <summary>Starts the process; it serves some time later.</summary>
    public void Start()
    {
        _heldDownFor = null;
        Starting?.Invoke();
        var process = Hardware.Start();
        (_open, StartedWith) = (0, Config with { Zone = Zone });
        // Each start reads its configuration anew: the incarnation is in it.
        var settings = StartedWith.Of(Hardware);
        (MaxDrift, Watch, Deadline) = (settings.Clock.MaxDrift, settings.Watch, settings.Replication.Deadline);
        var start =
            process.Begin(() => NodeHost.StartAsync(settings, _loggers, Hardware.TimeProvider));
        Then(start, _ => OnStarted(process, settings, start));
    }

    /// <summary>Ends the process, and starts it again after <paramref name="downFor"/>.</summary>
    public void Kill(TimeSpan downFor)
    {
        End();
        _heldDownFor = downFor;
        _world.After(downFor, StartUnlessRunning);
    }

    /// <summary>As <see cref="Kill"/>, and what was written to the disk and not synced may be lost.</summary>
    public void LosePower(TimeSpan downFor)
    {
        LosingPower?.Invoke();
        // First: a process that ends before tells its peers.
        Hardware.PowerOff(PowerLossTakes);
        Kill(downFor);
    }

    /// <summary>Switches it off, and empties its disk.</summary>
    public void Erase()
    {
        Hardware.PowerOff(UnsyncedLoss.All);
        End();
        Hardware.Disk.Erase();
        Erased?.Invoke();
        (_failedStarts, StartFailure) = (0, null);
    }

    /// <summary>Switches it off, and starts it on other files.</summary>
    public void Mount(DiskImage image)
    {
        Erase();
        Hardware.Disk.Load(image);
        StartUnlessRunning();
    }

    /// <summary>Lets the process end by itself, as SIGTERM does, and starts it again some time after that.</summary>
    public void Stop(TimeSpan downFor)
    {
        var process = Hardware.Process;
        // A process that is paused gets the signal when it goes on.
        _world.After(TimeSpan.Zero, () => BeginStop(process, downFor), process);
    }

    /// <summary>Its node changes the ring, if it serves.</summary>
    public void Change(RingChange change) => _world.After(
        TimeSpan.Zero,
        () => Node?.System.ActorSelection($"/user/{RingGossiper.Name}").Tell(change, ActorRefs.NoSender),
        Hardware.Process);

    /// <summary>Does it as soon as the node serves, at once if it does.</summary>
    public void WhenServing(Action action)
    {
        if (IsUp)
            action();
        else
            WhenNextServing(action);
    }

    /// <summary>Does it when the node has started the next time.</summary>
    public void WhenNextServing(Action action) => _onServing.Add(action);

    /// <summary>Ends what keeps it down: it starts now if it does not run.</summary>
    public void StartUnlessRunning()
    {
        if (IsInUse && Hardware.Process.IsDead)
            Start();
    }

    /// <summary>Asks the node's front directly. Clients ask the <see cref="Listener"/>.</summary>
    /// <param name="whom">Another one who answers requests there; null = the front.</param>
    public Task<ClientReply> Ask(object question, IActorRef? whom = null) =>
        Track((whom ?? Node!.Front).Ask<ClientReply>(question, Timeout.InfiniteTimeSpan));

    /// <summary>Lets a node that stops wait for this reply.</summary>
    public Task<ClientReply> Track(Task<ClientReply> reply)
    {
        var process = Hardware.Process;
        _open++;
        Then(reply, _ => _open -= process.IsDead ? 0 : 1);
        return reply;
    }

    private void OnStarted(SimulatedProcess process, NodeSettings settings, Task<NodeHost> start)
    {
        if (process.IsDead)
            return;
        if (!start.IsCompletedSuccessfully)
        {
            StartFailure = start.Exception?.InnerException?.Message;
            _tell($"n{Number} cannot start: {StartFailure}");
            _heldDownFor = RestartAfter * Math.Pow(2, _failedStarts++);
            Ended(process);
            return;
        }

        (_failedStarts, StartFailure) = (0, null);
        (Node, ServesSince) = (start.Result, _world.Now);
        Listener = new Listener(Node, settings, _loggers);
        Extra.Add(Node.Replication.Extra);
        if (Node.Replication.Hints is HintBuffer hints)
            Hints.Add(hints.Counters);
        _tell($"n{Number} serves");
        Then(Node.WhenEnded, _ => Ended(process));
        Action[] waiting = [.. _onServing];
        _onServing.Clear();
        foreach (var action in waiting)
            action();
    }

    private void BeginStop(SimulatedProcess process, TimeSpan downFor)
    {
        if (process.IsDead || Node is not { } node)
            return;
        _tell($"n{Number} stops");
        // As the listener does: it takes nothing new, and waits for a while for what it has taken.
        Node = null;
        _heldDownFor = downFor;
        Drain(process, node, node.System.Settings.Config.GetTimeSpan("kv.shutdown.drain-timeout", TimeSpan.Zero));
    }

    private void Drain(SimulatedProcess process, NodeHost node, TimeSpan left)
    {
        if (_open == 0 || left <= TimeSpan.Zero)
            process.Begin(node.StopAsync);
        else
            _world.After(DrainStep, () => Drain(process, node, left - DrainStep), process);
    }

    /// <summary>By itself: it was asked to, or its disk gave it no choice.</summary>
    private void Ended(SimulatedProcess process)
    {
        if (process.IsDead)
            return;
        _tell($"n{Number} has ended");
        if (IsUp)
            EndedUnasked?.Invoke();
        var pause = Node?.WantsRestart == true ? TimeSpan.Zero : RestartAfter;
        End();
        _world.After(_heldDownFor ?? pause, StartUnlessRunning);
    }

    private void End()
    {
        Node = null;
        Hardware.Kill();
    }

    private static void Then(Task task, Action<Task> goOn) => task.ContinueWith(
        goOn, CancellationToken.None, TaskContinuationOptions.ExecuteSynchronously, TaskScheduler.Default);
}
