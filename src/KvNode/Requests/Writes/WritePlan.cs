using System.Diagnostics;
using Akka.Actor;
using KvMessages;
using KvMessages.Client;
using KvMessages.Replica;
using KvNode.Peers.Health;
using KvNode.Ring;

namespace KvNode.Requests;

/// <summary>The arguments of a <see cref="WriteCoordinator"/>.</summary>
internal sealed class WritePlan(
    ClientRequest request, IActorRef replyTo, Replication shared, HashRing ring, Action<UnfinishedWrite> finishByBallot)
    : IActorProducer<WriteCoordinator>
{
    public ClientRequest Request { get; } = request;

    public IActorRef ReplyTo { get; } = replyTo;

    public Replication Shared { get; } = shared;

    /// <summary>The ring from which the replicas were chosen.</summary>
    public HashRing Ring { get; } = ring;

    /// <summary>Takes over a write that only a ballot can finish.</summary>
    public Action<UnfinishedWrite> FinishByBallot { get; } = finishByBallot;

    public Quorum Quorum { get; } = shared.Settings.QuorumOf(request, ring);

    /// <summary>The nodes that get the entry; fewer than requested if the ring has shrunk.</summary>
    public PreferenceList Replicas { get; } =
        ring.Owners(request.Key.Partition, shared.Settings.QuorumOf(request, ring).From);

    /// <summary>
    /// Whether a <see cref="VersionProbe"/> comes first. A restamp may be impossible while a replica is down, and would
    /// send a large value again.
    /// </summary>
    public bool AsksForVersion
    {
        get
        {
            var up = 0;
            foreach (var replica in Replicas.AsSpan())
                up += Shared.Peers[replica].State == HealthState.Closed ? 1 : 0;
            var isLarge = Request is PutEntity put && put.Value.Length >= Shared.Settings.AskVersionFrom;
            return Quorum.IsMajority && up >= Quorum.Ack && (up < Quorum.From || (isLarge && Quorum.From > 1));
        }
    }

    /// <summary>Whether a ballot would use the same replicas, and the ring allows one.</summary>
    public bool SuitsBallot =>
        Quorum == Quorum.Majority(Shared.Settings.ReplicasIn(Ring)) && Shared.Ring.Allows(RingLevel.Conditions);

    /// <param name="replica">A position in <see cref="Replicas"/>, or beyond.</param>
    public void Ask(ReplicaAsks asks, ReplicaRequest message, int round, int replica, Activity? span) => asks.Ask(
        replica < Replicas.Count ? Shared.Peers[Replicas[replica]] : null, Ring, message, round, replica, span);

    /// <summary>The same request on the current ring.</summary>
    public WritePlan Renewed() => new(Request, ReplyTo, Shared, Shared.Ring, FinishByBallot);

    public ActorBase Produce() => new WriteCoordinator(this);
}

/// <summary>A plain write that a ballot may have built on. Only another ballot can tell, and finish it.</summary>
/// <param name="Version">The only version of the write that may still surface.</param>
/// <param name="Ring">The ring in which that was sent; null if it was sent in several.</param>
/// <param name="Until">The request's deadline, by the actor system's monotonic clock.</param>
internal sealed record UnfinishedWrite(
    ClientRequest Request, IActorRef ReplyTo, Version Version, HashRing? Ring, TimeSpan Until);
