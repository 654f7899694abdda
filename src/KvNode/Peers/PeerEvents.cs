using KvNode.Logging;

[assembly: LogsEvents(typeof(KvNode.Peers.PeerEvents))]

namespace KvNode.Peers;

/// <summary>What this folder logs. docs/events.md says what each event means, and what to do.</summary>
internal static class PeerEvents
{
    [LogEvent(2101, "peer")]
    public const string PeerUp = "{0} is up";

    [LogEvent(2102, "peer")]
    public const string PeerBack = "{0} is back";

    [LogEvent(2103, "peer", "reason")]
    public const string PeerDown = "{0} is down: {1}";

    [LogEvent(2104, "peer")]
    public const string PeerUnknown = "{0} says hello, but is not in this node's ring";

    [LogEvent(2105, "peer")]
    public const string NodeQuarantined =
        "{0} takes nothing from this run of the node any more: the node ends, and has to be started again";

    [LogEvent(2106, "peer")]
    public const string PeerOfFormerRelease =
        "{0} runs a former release, which does not understand this one: stop all nodes, then start them. This node is "
        + "not ready until then";

    [LogEvent(2108, "peer", "time")]
    public const string PeerRedialled =
        "{0} has answered nothing for {1} ms over a connection that stands: it gets a new one";

    [LogEvent(2109, "peer", "reason")]
    public const string ParcelDamaged = "a message of {0} cannot be read: {1}";

    [LogEvent(2121, "reason")]
    public const string ClockRefuses = "the node is not ready: {0}";

    [LogEvent(2122)]
    public const string ClockServes = "the clock hinders no write any more";

    [LogEvent(2123, "peers", "difference")]
    public const string ClocksDiffer =
        "the clocks of this node and of {0} are {1} s apart, and nobody can tell which is right: set them";

    [LogEvent(2131, "peer", "difference")]
    public const string SettingsDiffer = "{0} is configured differently: {1}. Give all nodes the same value";

    [LogEvent(2132, "peer")]
    public const string SettingsAgree = "the configuration of {0} agrees with this node's again";
}
