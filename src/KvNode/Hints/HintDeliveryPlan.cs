using Akka.Actor;
using KvMessages;
using KvNode.Lifecycle;
using KvNode.Peers;
using KvNode.Settings;

namespace KvNode.Hints;

/// <summary>What a <see cref="HintDelivery"/> is made for.</summary>
/// <param name="Peer">Who gets the hints.</param>
/// <param name="Store">Who keeps them.</param>
/// <param name="Patience">A batch that takes longer is given up, and the delivery with it.</param>
/// <param name="IsUrgent">Somebody waits for the end: begin at the highest rate.</param>
internal sealed record HintDeliveryPlan(
    Peer Peer, IActorRef Store, HintSettings Settings, TimeSpan Patience, TimeProvider Time, bool IsUrgent)
    : IActorProducer<HintDelivery>
{
    /// <inheritdoc cref="HintHostPlan.Timed"/>
    public required Func<Entry, Entry> Timed { get; init; }

    public ActorBase Produce() => new HintDelivery(this);
}
