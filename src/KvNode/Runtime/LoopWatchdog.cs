using System.Collections.Concurrent;
using System.Diagnostics;
using System.Runtime.CompilerServices;
using Akka.Dispatch;
using Akka.Event;
using KvNode.Lifecycle;
using KvPlatform.Loops;

namespace KvNode.Runtime;

/// <summary>
/// Finds a loop that stands still, and reports blocking calls on it. It counts its own checks and reads no clock, so a
/// paused process is not taken for a stuck loop.
/// </summary>
internal sealed class LoopWatchdog
{
    /// <summary>Longer than a busy machine keeps one thread from running while it runs the watchdog's.</summary>
    internal const int MaxChecks = 5;

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    private readonly Loop _loop;
    private readonly ILoggingAdapter _log;
    private readonly ConcurrentDictionary<string, bool> _reported = new();
    private long _steps;
    private int _checks;

    internal LoopWatchdog(Loop loop, ILoggingAdapter log)
    {
        _loop = loop;
        _log = log;
        loop.OnBlocked = Report;
    }

    /// <summary>Null unless the loop is stuck.</summary>
    public string? WhyNotReady => _loop.IsStuck ? $"the thread '{_loop.Name}' is stuck: see the log" : null;

    /// <summary>Watches the node's loops from the scheduler's thread, which depends on none of them.</summary>
    public static void Start(NodeContext node)
    {
        var log = Akka.Event.Logging.GetLogger(node.System, typeof(LoopWatchdog));
        foreach (var loop in NodeLoops.Of(node.System).All)
        {
            var watchdog = new LoopWatchdog(loop, log);
            node.Status.AddCheck(() => watchdog.WhyNotReady);
            node.System.Scheduler.Advanced.ScheduleRepeatedly(Interval, Interval, watchdog.Check);
        }
    }

    internal void Check()
    {
        var (work, steps) = _loop.Position;
        _checks = work is not null && steps == _steps ? _checks + 1 : 0;
        _steps = steps;
        if (_checks == MaxChecks)
        {
            _loop.IsStuck = true;
            _log.Error(LifecycleEvents.LoopStuck, _loop.Name, MaxChecks * Interval.TotalSeconds, Describe(work!));
        }
        else if (_checks == 0 && _loop.IsStuck)
        {
            _loop.IsStuck = false;
            _log.Info(LifecycleEvents.LoopRuns, _loop.Name);
        }
    }

    /// <summary>.NET cannot give the stack of another thread.</summary>
    private static string Describe(IThreadPoolWorkItem work) => work is Mailbox mailbox && ActorOf(mailbox) is { } actor
        ? $"the actor {actor.Self.Path.ToStringWithoutAddress()} ({actor.Props?.Type.Name}), "
            + $"at {actor.CurrentMessage?.GetType().Name ?? "its start or stop"}"
        : $"{work}";

    [UnsafeAccessor(UnsafeAccessorKind.Method, Name = "get_Actor")]
    private static extern ActorCell? ActorOf(Mailbox mailbox);

    private void Report(string call)
    {
        if (_reported.TryAdd(call, true))
            _log.Error(LifecycleEvents.LoopBlocked, call, _loop.Name, new StackTrace().ToString());
    }
}
