using System.Diagnostics;
using System.Runtime.InteropServices;
using KvNode.Peers;
using KvNode.Runtime;

namespace KvNode.Requests;

/// <summary>The replica requests of one coordinator; each is answered by a <see cref="ReplicaAnswer"/>.</summary>
internal sealed class ReplicaAsks(
    ActorSystem system, IActorRef coordinator, Replication replication, ClientRequest request)
{
    private RequestParent? _actors;
    private List<OwnAsk>? _own;
    private (HashRing Ring, IActorRef Actor)? _transfer;

    /// <param name="context">The coordinator's context.</param>
    public ReplicaAsks(IActorContext context, Replication replication, ClientRequest request)
        : this(context.System, context.Self, replication, request)
    {
    }

    /// <summary>Passes a request to the batch's <see cref="NodeAsk"/>; null outside a batch.</summary>
    public Action<AskArguments>? AskInBatch { get; init; }

    private RequestParent Actors => _actors ??= new RequestParent(RequestActors.Of(system), coordinator);

    /// <param name="peer">Null if the ring has no node for this replica.</param>
    /// <param name="ring">The ring from which the replica was chosen.</param>
    public void Ask(Peer? peer, HashRing ring, ReplicaRequest message, int round, int replica, Activity? span)
    {
        if (peer is null)
        {
            coordinator.Tell(new ReplicaAnswer(round, replica, NotAsked.NoSuchNode), coordinator);
            return;
        }

        var arguments = new AskArguments(peer, message, round, replica)
        {
            Ring = ring,
            Replication = replication,
            Client = request,
            Span = span,
        };
        if (ring.Former is not null && HasMoved(ring))
            TransferIn(ring, message.Deadline).Tell(arguments, coordinator);
        else
            AskWithoutTransfer(arguments);
    }

    /// <summary>For a coordinator that asks the former owners itself.</summary>
    public void AskWithoutTransfer(AskArguments arguments)
    {
        // A step is often alone in its batch, where a NodeAsk for this node would only add two hops.
        if (arguments.Peer == replication.Peers.Self && (AskInBatch is null || request.IsStep))
            AskOwn(arguments);
        else if (AskInBatch is not null)
            AskInBatch(arguments);
        else
            AskByActor(arguments);
    }

    public void AskByActor(AskArguments arguments) => Actors.Spawn(ReplicaAsk.Props(arguments));

    /// <summary>Starts an actor that asks on the coordinator's behalf, and is stopped with it.</summary>
    public void Spawn(Props props) => Actors.Spawn(props);

    /// <summary>Abandons the open requests when the coordinator stops.</summary>
    public void GiveUp()
    {
        _actors?.Stop();
        foreach (var ask in CollectionsMarshal.AsSpan(_own))
            ask.GiveUp(system.Scheduler);
    }

    private void AskOwn(AskArguments arguments)
    {
        var ask = new OwnAsk(arguments, coordinator);
        (_own ??= []).Add(ask);
        ask.Begin();
    }

    private bool HasMoved(HashRing ring) => !FormerQuorums.AreUnchanged(
        ring, request.Key.Partition, replication.Settings.QuorumOf(request, ring), replication.Settings);

    private IActorRef TransferIn(HashRing ring, TimeSpan deadline)
    {
        if (_transfer?.Ring != ring)
            _transfer = (ring, Actors.Spawn(KeyTransfer.Props(replication, request, ring, deadline)));
        return _transfer.Value.Actor;
    }
}
