using Akka.Actor;
using KvNode.Lifecycle;

namespace KvNode.Hints;

/// <summary>What a <see cref="HintStore"/> is made for.</summary>
/// <param name="Box">Where the coordinators leave hints.</param>
/// <param name="Queues">Without a way to warn.</param>
/// <param name="SyncInterval">How often what was written is brought to the disk.</param>
internal sealed record HintStorePlan(HintBuffer Box, HintQueuePlan Queues, TimeSpan SyncInterval) : IActorProducer<HintStore>
{
    public ActorBase Produce() => new HintStore(this);
}
