using KvNode.Logging;

[assembly: LogsEvents(typeof(KvNode.Clustering.ClusterEvents))]

namespace KvNode.Clustering;

/// <summary>What the cluster and its sharding log. docs/reference/events.md explains each event.</summary>
internal static class ClusterEvents
{
    [LogEvent(2601, "members")]
    public const string ClusterGivenUp =
        "this node's cluster (size {0}) is outranked by another one; leaving to join that cluster";

    [LogEvent(2602, "peer")]
    public const string MemberDowned = "{0} was downed and removed from the cluster; that node can join again";

    [LogEvent(2603)]
    public const string ClusterRenewed = "this node is no longer a cluster member; rejoining";

    [LogEvent(2604, "peer")]
    public const string ClusterQuarantined = "{0} has quarantined this node's cluster system; starting a new one";

    [LogEvent(2605, "reason")]
    public const string SchedulersNotPlaced = "sharding cannot place repair schedulers; using local ones: {0}";
}
