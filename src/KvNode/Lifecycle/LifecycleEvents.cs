using KvNode.Logging;

[assembly: LogsEvents(typeof(KvNode.Lifecycle.LifecycleEvents))]

namespace KvNode.Lifecycle;

/// <summary>What this folder logs. docs/events.md says what each event means, and what to do.</summary>
internal static class LifecycleEvents
{
    [LogEvent(2001, "step", "reason")]
    public const string StopStepFailed = "the stop goes on without '{0}': {1}";

    [LogEvent(2002, "reason")]
    public const string TimerFailed = "a timer's job has failed: {0}";

    [LogEvent(2003)]
    public const string TimerAfterStop = "a timer could not be set, since the node is stopping";
}
