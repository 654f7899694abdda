namespace KvNode.Clustering.Sharding;

/// <summary>How many schedulers run on this node, as its <see cref="SchedulerHost"/> says.</summary>
/// <param name="Region">The shard region, which can count those of the other members; null = there is none.</param>
internal sealed record SchedulerCount(int Sharded, int Local, IActorRef? Region)
{
    /// <summary>Asks for the count.</summary>
    internal sealed record Get;
}
