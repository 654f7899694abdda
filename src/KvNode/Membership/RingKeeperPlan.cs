using Akka.Actor;
using KvNode.Lifecycle;
using KvNode.Peers;
using KvNode.Ring;
using KvNode.Settings;

namespace KvNode.Membership;

/// <summary>What a <see cref="RingKeeper"/> is made for.</summary>
internal sealed record RingKeeperPlan : IActorProducer<RingKeeper>
{
    public required IRingStore Store { get; init; }

    /// <summary>As the store has it.</summary>
    public required RingState Ring { get; init; }

    /// <summary>Gets each new ring.</summary>
    public required PeerTable Peers { get; init; }

    public required RingAgreement Company { get; init; }

    /// <summary>Gets why the node must not serve, whenever that changes; null when it may.</summary>
    public required Action<string?> SetApart { get; init; }

    public required NodeSettings Settings { get; init; }

    public required TimeProvider Time { get; init; }

    /// <summary>The keeper of another node.</summary>
    public required Func<RingMember, IActorRef> KeeperOf { get; init; }

    public ActorBase Produce() => new RingKeeper(this);
}
