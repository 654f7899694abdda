using System.Diagnostics;
using Akka.Actor;
using KvMessages.Client;
using KvMessages.Replica;
using KvNode.Peers;
using KvNode.Ring;

namespace KvNode.Requests;

/// <summary>The replica requests of one coordinator; each is answered by a <see cref="ReplicaAnswer"/>.</summary>
/// <param name="context">The coordinator's context.</param>
internal sealed class ReplicaAsks(IActorContext context, Replication shared, ClientRequest request)
{
    private readonly RequestParent _actors = new(context);
    private readonly IActorRef _coordinator = context.Self;
    private readonly List<OwnAsk> _own = [];
    private (HashRing Ring, IActorRef Actor)? _handover;

    /// <param name="peer">Null if the ring has no node for this replica.</param>
    /// <param name="ring">The ring from which the replica was chosen.</param>
    public void Ask(Peer? peer, HashRing ring, ReplicaRequest message, int round, int replica, Activity? span)
    {
        if (peer is null)
        {
            _coordinator.Tell(new ReplicaAnswer(round, replica, NotAsked.NoSuchNode), _coordinator);
            return;
        }

        var arguments = new AskArguments(peer, message, round, replica) { Ring = ring, Shared = shared, Span = span };
        if (ring.Former is not null && HasMoved(ring))
            HandoverIn(ring, message.Deadline).Tell(arguments, _coordinator);
        else
            AskWithoutHandover(arguments);
    }

    /// <summary>For a coordinator that asks the former owners itself.</summary>
    public void AskWithoutHandover(AskArguments arguments)
    {
        if (arguments.Peer != shared.Peers.Self)
        {
            AskByActor(arguments);
            return;
        }

        var ask = new OwnAsk(arguments, _coordinator);
        _own.Add(ask);
        ask.Begin();
    }

    public void AskByActor(AskArguments arguments) => _actors.Spawn(ReplicaAsk.Props(arguments));

    /// <summary>Starts an actor that asks on the coordinator's behalf, and is stopped with it.</summary>
    public void Spawn(Props props) => _actors.Spawn(props);

    /// <summary>Abandons the open requests when the coordinator stops.</summary>
    public void GiveUp()
    {
        _actors.Stop();
        _own.ForEach(ask => ask.GiveUp());
    }

    private bool HasMoved(HashRing ring) => !FormerQuorums.AreUnchanged(
        ring, request.Key.Partition, shared.Settings.QuorumOf(request, ring), shared.Settings);

    private IActorRef HandoverIn(HashRing ring, TimeSpan deadline)
    {
        if (_handover?.Ring != ring)
            _handover = (ring, _actors.Spawn(KeyHandover.Props(shared, request, ring, deadline)));
        return _handover.Value.Actor;
    }
}
