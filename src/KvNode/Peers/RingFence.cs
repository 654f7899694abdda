using KvMessages.Repair;
using KvNode.Replica;

namespace KvNode.Peers;

/// <summary>
/// The door to this node's replicas: requests from other nodes and from its own coordinators all pass here. It turns
/// away whoever works with another ring, since their quorums might not overlap. It runs on the sender's thread.
/// </summary>
/// <param name="gossiper">Is told which node has another ring, so that the two exchange what they know.</param>
/// <param name="mustWait">Whether it is too early in this node's run to serve that other node.</param>
/// <param name="serverOf">Finds the actor that answers a request.</param>
internal sealed class RingFence(
    PeerTable peers, IActorRef gossiper, Func<Address, bool> mustWait, Func<ReplicaRequest, IActorRef> serverOf)
    : ReplyRef
{
    private static readonly ReplicaFailed TooEarly = new("still starting, not serving peers yet");
    private static readonly ReplicaFailed BelowLevel = new("the node's ring does not allow transactions yet");

    /// <summary>Why this node must not count in the quorum that asks; null = it may.</summary>
    public required Func<HashRing, ReplicaRequest, ReplicaFailed?> Refusal { get; init; }

    /// <summary>The one server that takes a <see cref="RequestList"/>; null if there is none.</summary>
    public IActorRef? Replicas { get; init; }

    public override ActorPath Path { get; } = gossiper.Path / "guard";

    protected override IActorRef Owner => gossiper;

    protected override void OnMessage(object message, IActorRef? sender)
    {
        if (message is RequestList list)
            Pass(list);
        else if (Admit((ReplicaRequest)message, sender!) is { } asker)
            serverOf((ReplicaRequest)message).Tell(message, asker);
    }

    private void Pass(RequestList list)
    {
        var admitted = new List<(ReplicaRequest, IActorRef)>(list.Items.Count);
        foreach (var (request, sender) in list.Items)
        {
            if (Admit(request, sender) is not { } asker)
                continue;
            if (serverOf(request) is var server && ReferenceEquals(server, Replicas))
                admitted.Add((request, asker));
            else
                server.Tell(request, asker);
        }

        if (admitted.Count > 0)
            Replicas!.Tell(new RequestList(admitted), ActorRefs.NoSender);
    }

    /// <returns>Who gets the server's answer; null if the request has been answered or passed on already.</returns>
    private IActorRef? Admit(ReplicaRequest request, IActorRef asker)
    {
        var ring = peers.Ring;
        if (request is ReadChanges { LaggingPrefix: { } lagging })
            peers.FollowerLag.Report(lagging);
        if (request is ForwardTransaction)
        {
            // It is for a coordinator, not a replica. Only its target can tell whether a copy of it is running.
            peers.ForwardTarget?.Tell(request, asker);
        }
        else if (asker.Path.Address is { HasGlobalScope: true } other && mustWait(other))
        {
            // An asker that names a ring asks again a little later.
            asker.Tell(request.Ring == 0 ? TooEarly : Describe(ring), this);
        }
        else if (request.Ring == 0 ? IsForeignHint(request, ring) : request.Ring != ring.Version)
        {
            asker.Tell(Describe(ring), this);
            gossiper.Tell(new MetOtherRing(asker.Path.Address), this);
        }
        else if (NeedsTransactions(request) && !ring.UsesTransactions)
        {
            // The data's format rises only with the ring. A hint that fails is kept, and sent again.
            asker.Tell(BelowLevel, this);
            gossiper.Tell(new MetIntent(), this);
        }
        else if (request.Ring == 0)
        {
            return asker;
        }
        else if (Refusal(ring, request) is { } refusal)
        {
            asker.Tell(refusal, this);
        }
        else
        {
            return new FencedAsker(asker, peers, ring);
        }

        return null;
    }

    private static OtherRing Describe(HashRing ring) =>
        new(ring.Version, ring.Id) { Identity = ring.State?.Identity ?? 0 };

    /// <summary>The address of a former member may serve another ring by now.</summary>
    private static bool IsForeignHint(ReplicaRequest request, HashRing ring) =>
        request is WriteReplica { RingId: not 0 and var id } && id != ring.Name;

    /// <summary>Whether the replica would journal an intent or a hidden key.</summary>
    private static bool NeedsTransactions(ReplicaRequest request) => request switch
    {
        WriteReplica write => IsOfTransaction(write.Entry),
        ReplaceReplica replace => IsOfTransaction(replace.Entry),
        RepairReplica repair => IsOfTransaction(repair.Entry),
        PrepareReplica prepare => prepare.Key.IsHidden,
        _ => false,
    };

    private static bool IsOfTransaction(Entry entry) => entry.Intent is not null || entry.Key.IsHidden;
}

/// <summary>A request has shown that the node at this address works with another ring.</summary>
internal sealed record MetOtherRing(Address Address);

/// <summary>
/// A request has shown that the ring's data includes transactions, although this node's ring does not allow them. Its
/// ring is either behind, or was founded anew on data whose storage records no format.
/// </summary>
internal sealed record MetIntent;
