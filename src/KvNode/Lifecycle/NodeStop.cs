using Akka.Actor;
using Akka.Event;

namespace KvNode.Lifecycle;

/// <summary>
/// The orderly stop of a node: its parts say here what they have to do before the actors end.
/// </summary>
/// <remarks>
/// Akka's <see cref="CoordinatedShutdown"/> would do, but remoting runs that by itself when the TLS handshake with a
/// peer fails: one wrong certificate would stop every node that dials its owner.
/// </remarks>
internal sealed class NodeStop : IExtension
{
    /// <summary>What is left when all steps are taken.</summary>
    private const string LastStep = "end of the actors";

    private const string Keys = "akka.coordinated-shutdown.";

    /// <summary>Steps keep to limits of their own. One that does not is left behind so long after that.</summary>
    private readonly TimeSpan _patience;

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
        _patience = config.GetTimeSpan(Keys + "default-phase-timeout");
        _limit = config.GetTimeSpan(Keys + "phases.actor-system-terminate.timeout");
        // As it is now: it is done after all that is registered later. Read later, it is done before the most of that.
        _ended = system.WhenTerminated;
        Ended = Task.WhenAny(_ended, _gaveUp.Task);
    }

    /// <summary>
    /// Done when the actors have ended, for whatever reason, and files and ports are free again; or when that takes too
    /// long.
    /// </summary>
    public Task Ended { get; }

    /// <summary>To be called first when nothing was registered at the system's end.</summary>
    public static NodeStop Of(ActorSystem system) => system.WithExtension<NodeStop, Provider>();

    /// <param name="limit">How long the step takes at most, by its own account.</param>
    public void Add(StopPhase phase, string name, TimeSpan limit, Func<Task> run)
    {
        lock (_lock)
            _steps.Add(new Step(phase, name, limit, run));
    }

    /// <summary>Ends the actors without any of the steps: the node cannot go on.</summary>
    public void Fail(Exception cause)
    {
        lock (_lock)
            _failure ??= cause;
        _ = _system.Terminate();
    }

    /// <summary>
    /// Waits for the start of the node. A peer or the disk may end it meanwhile: then nobody is left for whom the start
    /// could wait, and what it runs into without them is not what has gone wrong.
    /// </summary>
    /// <exception cref="IOException">The node has ended, or is about to.</exception>
    public async Task<T> GuardAsync<T>(Task<T> start)
    {
        var first = await Task.WhenAny(start, Ended);
        lock (_lock)
        {
            if (first != start || (start.IsFaulted && (_failure ?? (object?)_run) is not null))
            {
                throw new IOException(
                    $"the node has ended before it was ready: {_failure?.Message ?? "the lines above say why"}",
                    _failure ?? start.Exception);
            }
        }

        return await start;
    }

    /// <summary>
    /// Takes all steps, those of one phase at the same time, and ends the actors. Whoever calls it later waits for the
    /// same end.
    /// </summary>
    /// <exception cref="TimeoutException">Some actor does not end.</exception>
    public Task RunAsync(TimeProvider time)
    {
        lock (_lock)
            return _run ??= EndAsync([.. _steps], time);
    }

    /// <summary>
    /// Ends the actors without any of the steps, since the start has failed. That failure is what counts: nothing is
    /// thrown that would hide it.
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
            // All later steps are taken by actors: when those have ended already, nobody answers.
            await (phase.Key <= StopPhase.Drain ? taken : Task.WhenAny(taken, _ended));
        }

        _ = _system.Terminate();
        try
        {
            await _ended.WaitAsync(_limit, time);
        }
        catch (TimeoutException)
        {
            _gaveUp.TrySetResult();
            throw new TimeoutException($"the node's actors have not ended within {_limit.TotalSeconds} s");
        }
    }

    /// <summary>A step that fails costs what it is for, not the rest of the stop.</summary>
    private async Task TakeAsync(Step step, TimeProvider time)
    {
        try
        {
            await step.Run().WaitAsync(step.Limit + _patience, time);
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
