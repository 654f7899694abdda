using KvNode.Logging;

[assembly: LogsEvents(typeof(KvNode.Clustering.ClusterEvents))]

namespace KvNode.Clustering;

/// <summary>What the cluster and its sharding log. docs/reference/events.md explains each event.</summary>
internal static class ClusterEvents
{
    [LogEvent(2601)]
    public const string ClusterGivenUp =
        "this node's cluster (size {members}) is outranked by another one; leaving to join that cluster";

    [LogEvent(2602)]
    public const string MemberDowned = "{peer} was downed and removed from the cluster; that node can join again";

    [LogEvent(2603)]
    public const string ClusterRenewed = "this node is no longer a cluster member; rejoining";

    [LogEvent(2604)]
    public const string ClusterQuarantined = "{peer} has quarantined this node's cluster system; starting a new one";

    [LogEvent(2605)]
    public const string SchedulersNotPlaced = "sharding cannot place repair schedulers; using local ones: {reason}";
}
