using Akka.Event;

namespace KvNode.Lifecycle;

/// <summary>Stops a node gracefully: runs the steps that its parts registered, then ends the actors.</summary>
/// <remarks>
/// Akka's <see cref="CoordinatedShutdown"/> is not used, because remoting triggers it when a TLS handshake fails: one
/// wrong certificate would stop every node that dials its owner.
/// </remarks>
internal sealed class NodeStop : IExtension
{
    /// <summary>The name under which the termination of the actor system is logged.</summary>
    private const string LastStep = "actor system termination";

    private const string Keys = "akka.coordinated-shutdown.";

    /// <summary>Steps enforce their own limits. A step that overruns by this much is abandoned.</summary>
    private readonly TimeSpan _phaseTimeout;

    /// <summary>How long the actors may take to end.</summary>
    private readonly TimeSpan _limit;

    private readonly ActorSystem _system;
    private readonly ILoggingAdapter _log;
    private readonly Lock _lock = new();
    private readonly List<Step> _steps = [];
    private readonly TaskCompletionSource _gaveUp = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly Task _ended;
    private Task? _run;

    /// <summary>Why the node has ended by itself.</summary>
    private Exception? _failure;

    private NodeStop(ActorSystem system)
    {
        _system = system;
        _log = Akka.Event.Logging.GetLogger(system, nameof(NodeStop));
        var config = system.Settings.Config;
        _phaseTimeout = config.GetTimeSpan(Keys + "default-phase-timeout");
        _limit = config.GetTimeSpan(Keys + "phases.actor-system-terminate.timeout");
        _ended = system.WhenTerminated;
        Ended = Task.WhenAny(_ended, _gaveUp.Task);
    }

    /// <summary>Raised by <see cref="Fail"/>. An actor that waits for the disk may delay the end for long.</summary>
    public event Action? Failed;

    /// <summary>
    /// Completes when the actors have ended, for any reason, and files and ports are released; or when that times out.
    /// </summary>
    public Task Ended { get; }

    /// <summary>The node stops in order to be started again.</summary>
    public bool IsRestart { get; private set; }

    public static NodeStop Of(ActorSystem system) => system.WithExtension<NodeStop, Provider>();

    /// <param name="limit">The timeout that the step enforces itself.</param>
    public void Add(StopPhase phase, string name, TimeSpan limit, Func<Task> run)
    {
        lock (_lock)
            _steps.Add(new Step(phase, name, limit, run));
    }

    /// <summary>Stops the node gracefully, and asks its host to start it again.</summary>
    public void Restart(TimeProvider time)
    {
        IsRestart = true;
        _ = RunAsync(time);
    }

    /// <summary>Ends the actors without any of the steps: the node cannot go on.</summary>
    public void Fail(Exception cause)
    {
        lock (_lock)
            _failure ??= cause;
        Failed?.Invoke();
        _ = _system.Terminate();
    }

    /// <summary>
    /// Waits for the node to start. If a peer or the disk ends the node meanwhile, the start would hang or fail with a
    /// follow-up error, so this reports the original cause instead.
    /// </summary>
    /// <exception cref="IOException">The node has ended, or is about to.</exception>
    public async Task<T> GuardAsync<T>(Task<T> start)
    {
        start.MayBeAbandoned();
        var first = await Task.WhenAny(start, Ended);
        lock (_lock)
        {
            if (first != start || (start.IsFaulted && (_failure ?? (object?)_run) is not null))
            {
                throw new IOException(
                    $"the node stopped before it was ready: {_failure?.Message ?? "see the log above"}",
                    _failure ?? start.Exception);
            }
        }

        return await start;
    }

    /// <summary>
    /// Runs the phases in order, each phase's steps in parallel, then ends the actors. Later calls get the same task.
    /// </summary>
    /// <exception cref="TimeoutException">Some actor does not end.</exception>
    public Task RunAsync(TimeProvider time)
    {
        lock (_lock)
            return _run ??= EndAsync([.. _steps], time);
    }

    /// <summary>
    /// Ends the actors after a failed start, skipping all steps. A timeout is logged, not thrown, so that it cannot
    /// hide the original failure.
    /// </summary>
    public async Task AbandonAsync(TimeProvider time)
    {
        Task run;
        lock (_lock)
            run = _run ??= EndAsync([], time);
        try
        {
            await run;
        }
        catch (TimeoutException e)
        {
            _log.Warning(LifecycleEvents.StopStepFailed, LastStep, e.Message);
        }
    }

    private async Task EndAsync(Step[] steps, TimeProvider time)
    {
        foreach (var phase in steps.GroupBy(step => step.Phase).OrderBy(phase => phase.Key))
        {
            var taken = Task.WhenAll(phase.Select(step => TakeAsync(step, time)));
            // Steps after Drain need the actors, so stop waiting once the actors have ended.
            await (phase.Key <= StopPhase.Drain ? taken : Task.WhenAny(taken, _ended));
        }

        _ = _system.Terminate();
        try
        {
            await _ended.WaitAsync(_limit, time);
            // It follows on another thread, and whoever has stopped the node must find it completed.
            await Ended;
        }
        catch (TimeoutException)
        {
            _gaveUp.TrySetResult();
            throw new TimeoutException($"the node's actors did not stop within {_limit.TotalSeconds} s");
        }
    }

    /// <summary>Logs a failed step, so that the shutdown continues.</summary>
    private async Task TakeAsync(Step step, TimeProvider time)
    {
        try
        {
            await step.Run().WaitAsync(step.Limit + _phaseTimeout, time);
        }
        catch (Exception e)
        {
            _log.Warning(LifecycleEvents.StopStepFailed, step.Name, e.Message);
        }
    }

    private sealed record Step(StopPhase Phase, string Name, TimeSpan Limit, Func<Task> Run);

    private sealed class Provider : ExtensionIdProvider<NodeStop>
    {
        public override NodeStop CreateExtension(ExtendedActorSystem system) => new(system);
    }
}
