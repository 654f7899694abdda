using KvNode.Logging;

[assembly: LogsEvents(typeof(KvNode.Lifecycle.LifecycleEvents))]

namespace KvNode.Lifecycle;

/// <summary>The log events of this folder. docs/reference/events.md explains each event.</summary>
internal static class LifecycleEvents
{
    [LogEvent(2001)]
    public const string StopStepFailed = "shutdown step '{step}' failed and was skipped: {reason}";

    [LogEvent(2002)]
    public const string TimerFailed = "a scheduled job failed: {reason}";

    [LogEvent(2003)]
    public const string TimerAfterStop = "cannot schedule a timer: the node is stopping";

    [LogEvent(2004)]
    public const string TaskFailed = "a background task failed: {reason}. Please report this bug, with the stack trace";

    [LogEvent(2005)]
    public const string PartRestarts = "the part '{part}' failed, and restarts in {pause} ms: {reason}";

    [LogEvent(2006)]
    public const string PartStopped = "the part '{part}' failed, and its work was given up: {reason}";

    [LogEvent(2007)]
    public const string PartEndsNode =
        "the part '{part}' failed, so the node stops: {reason}. Start the node again, and please report this bug";

    [LogEvent(2009)]
    public const string LoopStuck =
        "the thread '{thread}' has been stuck for {seconds} s in {work}, so the node is not ready. Restart the node if "
        + "that lasts, and please report this bug";

    [LogEvent(2010)]
    public const string LoopRuns = "the thread '{thread}' is no longer stuck";

    [LogEvent(2011)]
    public const string LoopBlocked =
        "{call} ran on the thread '{thread}', which must not block. Please report this bug, with this stack: {stack}";
}
