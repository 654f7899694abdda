using KvNode.Logging;

[assembly: LogsEvents(typeof(KvNode.Lifecycle.LifecycleEvents))]

namespace KvNode.Lifecycle;

/// <summary>The log events of this folder. docs/reference/events.md explains each event.</summary>
internal static class LifecycleEvents
{
    [LogEvent(2001, "step", "reason")]
    public const string StopStepFailed = "shutdown step '{0}' failed and was skipped: {1}";

    [LogEvent(2002, "reason")]
    public const string TimerFailed = "a scheduled job failed: {0}";

    [LogEvent(2003)]
    public const string TimerAfterStop = "cannot schedule a timer: the node is stopping";

    [LogEvent(2004, "reason")]
    public const string TaskFailed = "a background task failed: {0}. Please report this bug, with the stack trace";

    [LogEvent(2005, "part", "pause", "reason")]
    public const string PartRestarts = "the part '{0}' failed, and restarts in {1} ms: {2}";

    [LogEvent(2006, "part", "reason")]
    public const string PartStopped = "the part '{0}' failed, and its work was given up: {1}";

    [LogEvent(2007, "part", "reason")]
    public const string PartEndsNode =
        "the part '{0}' failed, so the node stops: {1}. Start the node again, and please report this bug";
}
