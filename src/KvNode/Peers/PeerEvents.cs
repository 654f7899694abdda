using KvNode.Logging;

[assembly: LogsEvents(typeof(KvNode.Peers.PeerEvents))]

namespace KvNode.Peers;

/// <summary>The log events of this folder. docs/reference/events.md explains each event.</summary>
internal static class PeerEvents
{
    [LogEvent(2101, "peer")]
    public const string PeerUp = "{0} is up";

    [LogEvent(2102, "peer")]
    public const string PeerBack = "{0} is back";

    [LogEvent(2103, "peer", "reason")]
    public const string PeerDown = "{0} is down: {1}";

    [LogEvent(2104, "peer")]
    public const string PeerUnknown = "received a hello from {0}, which is not in this node's ring";

    [LogEvent(2105, "peer")]
    public const string NodeQuarantined = "{0} has quarantined this node and rejects its messages; restarting";

    [LogEvent(2106, "peer")]
    public const string PeerOfFormerRelease =
        "{0} runs an older, incompatible release: stop all nodes, then start them with this release. This node is "
        + "not ready until then";

    [LogEvent(2108, "peer", "time")]
    public const string PeerRedialled = "{0} has not responded for {1} ms on an open connection; reconnecting";

    [LogEvent(2109, "peer", "reason")]
    public const string ParcelDamaged = "a message from {0} cannot be read: {1}";

    [LogEvent(2121, "reason")]
    public const string ClockRefuses = "the node is not ready: {0}";

    [LogEvent(2122)]
    public const string ClockServes = "clock recovered; accepting writes";

    [LogEvent(2123, "peers", "difference")]
    public const string ClocksDiffer =
        "the clocks of this node and of {0} are {1} s apart, and no majority shows which is right; synchronize them";

    [LogEvent(2131, "peer", "difference")]
    public const string SettingsDiffer = "{0} is configured differently: {1}. Give all nodes the same value";

    [LogEvent(2132, "peer")]
    public const string SettingsAgree = "the configuration of {0} agrees with this node's again";

    [LogEvent(2141, "time", "peers", "address")]
    public const string AwaitingConnections =
        "waiting up to {0} s for {1} to connect back to this node. If this lasts, check that {2} can be reached from "
        + "there";
}
