using KvNode.Logging;

[assembly: LogsEvents(typeof(KvNode.Hints.HintEvents))]

namespace KvNode.Hints;

/// <summary>What this folder logs. docs/events.md says what each event means, and what to do.</summary>
internal static class HintEvents
{
    [LogEvent(2501, "peer", "delivered", "counters")]
    public const string HintsDrained = "hints for {0}: drained, {1} delivered; in all {2}";

    [LogEvent(2502, "peer", "delivered", "pending", "reason")]
    public const string HintsInterrupted = "hints for {0}: {1} delivered, {2} left: {3}";

    [LogEvent(2503, "count", "peer")]
    public const string HintsStay = "{0} hints for {1} are not handed over: they stay here";

    [LogEvent(2504, "counters")]
    public const string HintsAtStop = "hints: {0}";

    [LogEvent(2505, "reason")]
    public const string HintsNotKept = "the disk fails, and hints may be lost: {0}";

    [LogEvent(2506, "reason")]
    public const string HintsDamaged = "damaged hints: {0}";

    [LogEvent(2511, "count", "milliseconds")]
    public const string CaughtUp = "{0} hints have come from the peers within {1} ms";

    [LogEvent(2512, "peers")]
    public const string CatchUpTimedOut = "not waiting any longer for the hints of {0}";
}
