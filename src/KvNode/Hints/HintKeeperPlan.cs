using Akka.Actor;
using KvMessages;
using KvNode.Lifecycle;
using KvNode.Peers;
using KvNode.Settings;

namespace KvNode.Hints;

/// <summary>What a <see cref="HintKeeper"/> is made for.</summary>
internal sealed record HintKeeperPlan : IActorProducer<HintKeeper>
{
    public required PeerTable Peers { get; init; }

    public required HintSettings Settings { get; init; }

    /// <summary>Null = no hints are kept: who asks for some is told that there are none.</summary>
    public required HintStorePlan? Store { get; init; }

    public required HintCounters Counters { get; init; }

    /// <summary>How long a batch may take.</summary>
    public required TimeSpan Patience { get; init; }

    public required TimeProvider Time { get; init; }

    /// <inheritdoc cref="HintHostPlan.Timed"/>
    public Func<Entry, Entry> Timed { get; init; } = static entry => entry;

    public ActorBase Produce() => new HintKeeper(this);
}
