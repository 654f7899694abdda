using KvNode.Logging;

[assembly: LogsEvents(typeof(KvNode.Membership.ClusterEvents))]

namespace KvNode.Membership;

/// <summary>What the cluster and its sharding log. docs/events.md says what each event means, and what to do.</summary>
internal static class ClusterEvents
{
    [LogEvent(2602, "peer")]
    public const string MemberDowned = "{0} is downed and removed from the cluster; it can join again";

    [LogEvent(2603)]
    public const string ClusterRenewed = "this node has lost its place in the cluster, and looks for a new one";

    [LogEvent(2604, "peer")]
    public const string ClusterQuarantined = "{0} has quarantined this node's cluster system, which is replaced";

    [LogEvent(2605, "reason")]
    public const string SchedulersNotPlaced = "sharding cannot place keepers, local ones do their work: {0}";
}
