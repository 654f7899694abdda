using Akka.Cluster;
using Akka.Cluster.Sharding;
using KvNode.Clustering;
using KvNode.Clustering.Sharding;

namespace KvNode.Admin.Pbm.Palettes;

/// <summary>The command <c>cluster keepers</c>.</summary>
internal static class SchedulersCommand
{
    /// <param name="timeout">For the answers of the other members.</param>
    public static async Task<string> ShowAsync(
        ClusterView view, SchedulerCount own, TimeSpan timeout, CancellationToken end)
    {
        var others = (view.Missing, own.Region) switch
        {
            ({ } missing, _) => $"Count: unknown; {missing}",
            (_, null) => "Count: unknown; sharding is not running on this node",
            (_, { } region) => await CountAsync(view.Cluster!, region, timeout, end)
                ?? "Count: unknown; a member does not answer, or the cluster is changing",
        };
        return $"{others}\nThis node: {own.Sharded} sharded, {own.Local} local";
    }

    private static async Task<string?> CountAsync(
        Cluster cluster, IActorRef region, TimeSpan timeout, CancellationToken end)
    {
        try
        {
            var stats = await region.Ask<ClusterShardingStats>(new GetClusterShardingStats(timeout), timeout, end);
            if (stats.Regions.Count == 0)
                return null;
            var counts = cluster.State.Members.Select(member => (
                Node: ClusterSystem.NodeOf(member),
                Schedulers: stats.Regions.GetValueOrDefault(member.Address)?.Stats.Values.Sum() ?? 0)).ToList();
            return string.Join('\n', counts.Select(count => $"{count.Node} | {count.Schedulers}")
                .Order(StringComparer.Ordinal)
                .Append($"Count: {counts.Sum(count => count.Schedulers)} of {Key.Partitions} keepers are sharded"));
        }
        catch (AskTimeoutException)
        {
            return null;
        }
    }
}
