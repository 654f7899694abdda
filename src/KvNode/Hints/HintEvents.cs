using KvNode.Logging;

[assembly: LogsEvents(typeof(KvNode.Hints.HintEvents))]

namespace KvNode.Hints;

/// <summary>The log events of this folder. docs/reference/events.md explains each event.</summary>
internal static class HintEvents
{
    [LogEvent(2501, "peer", "delivered", "counters")]
    public const string HintsDrained = "hinted handoff to {0} finished: {1} hints delivered (totals: {2})";

    [LogEvent(2502, "peer", "delivered", "pending", "reason")]
    public const string HintsInterrupted =
        "hinted handoff to {0} interrupted with {1} hints delivered, {2} pending: {3}";

    [LogEvent(2503, "count", "peer")]
    public const string HintsStay = "{0} hints for {1} were not delivered; they stay on disk until the next start";

    [LogEvent(2504, "counters")]
    public const string HintsAtStop = "hint totals at shutdown: {0}";

    [LogEvent(2505, "reason")]
    public const string HintsNotKept =
        "hints may be lost to a disk error; anti-entropy or read repair will restore the missed writes: {0}";

    [LogEvent(2506, "reason")]
    public const string HintsDamaged =
        "damaged hint log: {0}; anti-entropy or read repair will restore the missed writes";

    [LogEvent(2511, "count", "milliseconds")]
    public const string CaughtUp = "received {0} hints from peers in {1} ms";

    [LogEvent(2512, "peers")]
    public const string CatchUpTimedOut = "timed out waiting for hints from {0}; they will arrive in the background";
}
