using KvNode.Logging;

[assembly: LogsEvents(typeof(KvNode.Health.HealthEvents))]

namespace KvNode.Health;

/// <summary>What this folder logs. docs/reference/events.md explains each event.</summary>
internal static class HealthEvents
{
    [LogEvent(2224)]
    public const string MajorityAbsent = "the ring is unavailable: {reason}";

    [LogEvent(2225)]
    public const string MajorityBack = "every partition has a majority again";

    [LogEvent(2481)]
    public const string StorageFailing =
        "{reason}, so it is not ready. Check its disk or database; it recovers by itself once they work";

    [LogEvent(2482)]
    public const string StorageSlow =
        "{reason}. It stays ready, but the ring cannot rely on it. Check its disk or database";

    [LogEvent(2483)]
    public const string StorageRecovered = "this node's commits and reads succeed in time again";

    [LogEvent(2486)]
    public const string SymptomsFound = "{reason}. Stop no other node; 'akka-kv status' says what to check";

    [LogEvent(2487)]
    public const string SymptomsOver = "this node no longer sees requests keep failing, or a node come and go";

    [LogEvent(2488)]
    public const string Withdrawn =
        "this node fails its readiness check, since most of its requests fail. It becomes ready again by itself";

    [LogEvent(2489)]
    public const string Returned = "this node returns to the load balancer";

    [LogEvent(2490)]
    public const string BackgroundFailing =
        "background requests keep failing at a node that reports no fault: {reason}. Check that node's log, and the "
        + "network";

    [LogEvent(2491)]
    public const string BackgroundOver = "this node no longer sees background requests keep failing without a cause";
}
