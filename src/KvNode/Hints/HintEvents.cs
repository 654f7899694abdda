using KvNode.Logging;

[assembly: LogsEvents(typeof(KvNode.Hints.HintEvents))]

namespace KvNode.Hints;

/// <summary>The log events of this folder. docs/reference/events.md explains each event.</summary>
internal static class HintEvents
{
    [LogEvent(2501)]
    public const string HintsDrained =
        "hinted handoff to {peer} finished: {delivered} hints delivered (totals: {counters})";

    [LogEvent(2502)]
    public const string HintsInterrupted =
        "hinted handoff to {peer} interrupted with {delivered} hints delivered, {pending} pending: {reason}";

    [LogEvent(2503)]
    public const string HintsStay =
        "{count} hints for {peer} were not delivered; they stay on disk until the next start";

    [LogEvent(2504)]
    public const string HintsAtStop = "hint totals at shutdown: {counters}";

    [LogEvent(2505)]
    public const string HintsNotKept =
        "hints may be lost to a disk error; anti-entropy or read repair will restore the missed writes: {reason}";

    [LogEvent(2506)]
    public const string HintsDamaged =
        "damaged hint log: {reason}; anti-entropy or read repair will restore the missed writes";

    [LogEvent(2511)]
    public const string CaughtUp = "received {count} hints from peers in {milliseconds} ms";

    [LogEvent(2512)]
    public const string CatchUpTimedOut =
        "timed out waiting for hints from {peers}; they will arrive in the background";
}
