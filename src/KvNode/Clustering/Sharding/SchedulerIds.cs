using System.Globalization;
using Akka.Cluster.Sharding;

namespace KvNode.Clustering.Sharding;

/// <summary>Each partition is a shard with one entity, and its number is the id of both.</summary>
internal sealed class SchedulerIds : IMessageExtractor
{
    public static string Of(int partition) => partition.ToString(CultureInfo.InvariantCulture);

    public static int PartitionOf(string id) => int.Parse(id, CultureInfo.InvariantCulture);

    /// <remarks>Only <see cref="ShardRegion.StartEntity"/> is routed, which sharding reads by itself.</remarks>
    public string? EntityId(object message) => null;

    public object EntityMessage(object message) => message;

    public string? ShardId(object message) => null;

    public string ShardId(string entityId, object? messageHint = null) => entityId;
}
