using Akka.Actor;
using KvNode.Lifecycle;
using KvNode.Peers;
using KvNode.Ring;

namespace KvNode.Hints;

/// <summary>What a <see cref="CatchUp"/> is made for.</summary>
/// <param name="KeeperOf">The <see cref="HintKeeper"/> of another node.</param>
/// <param name="Done">Done when the node need not wait any longer.</param>
internal sealed record CatchUpPlan(
    PeerTable Peers,
    Func<RingMember, IActorRef> KeeperOf,
    TimeSpan Timeout,
    TimeProvider Time,
    TaskCompletionSource Done) : IActorProducer<CatchUp>
{
    public ActorBase Produce() => new CatchUp(this);
}
