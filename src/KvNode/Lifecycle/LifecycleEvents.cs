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
    public const string TaskFailed = "a background task failed: {0}";
}
