using Akka.Actor;
using KvNode.Clock;
using KvNode.Lifecycle;
using KvNode.Ring;
using KvNode.Settings;

namespace KvNode.Peers;

/// <summary>What a <see cref="PeerMonitor"/> is made for.</summary>
public sealed record PeerMonitorPlan : IActorProducer<PeerMonitor>
{
    public required PeerTable Peers { get; init; }

    public required PeerSettings Settings { get; init; }

    /// <summary>A question open for so long counts as slow.</summary>
    public required TimeSpan SlowAfter { get; init; }

    /// <summary>Different in every run of this node.</summary>
    public required ulong Incarnation { get; init; }

    /// <summary>The monitor of another node.</summary>
    public required Func<RingMember, IActorRef> MonitorOf { get; init; }

    /// <summary>
    /// A peer that has answered nothing for so long, over one connection, gets a new one. Longer than a dial takes.
    /// </summary>
    public required TimeSpan RedialAfter { get; init; }

    /// <summary>Closes the connections with another node: the next message makes a new one.</summary>
    public required Action<RingMember> Disconnect { get; init; }

    public required TimeProvider Time { get; init; }

    /// <summary>This node's, which is compared with the others'.</summary>
    public required HybridClock Clock { get; init; }

    /// <summary>Gets why the clock hands out no versions, as long as that is so; null when it does again.</summary>
    public required Action<string?> SetClockRefusal { get; init; }

    /// <summary>
    /// Done when every peer has answered the first hello or is known to be down, or after the hello timeout.
    /// </summary>
    public required TaskCompletionSource Settled { get; init; }

    /// <summary>Ends this node, so that it can have a new run.</summary>
    public required Func<Task> EndNode { get; init; }

    public ActorBase Produce() => new PeerMonitor(this);
}
