using Akka.Actor;
using KvMessages.Client;
using KvNode.Ring;

namespace KvNode.Requests;

/// <summary>The questions of one coordinator; each is answered by a <see cref="ReplicaAnswer"/>.</summary>
internal sealed class ReplicaAsks(Replication shared, ClientRequest request)
{
    private readonly List<OwnAsk> _own = [];
    private (HashRing Ring, IActorRef Actor)? _handover;

    /// <param name="context">The coordinator's context.</param>
    public void Ask(IActorContext context, ReplicaQuestion question)
    {
        if (question.Ring is { Former: not null } switched && HasMoved(switched))
        {
            HandoverIn(context, switched, question.Request.Deadline).Tell(question, context.Self);
            return;
        }

        if (question.Peer != shared.Peers.Self)
        {
            AskByActor(context, question);
            return;
        }

        var ask = new OwnAsk(question, context.Self);
        _own.Add(ask);
        ask.Begin();
    }

    public static void AskByActor(IActorContext context, ReplicaQuestion question) =>
        RequestActors.Of(context.System).Start(context, ReplicaAsk.Props(question));

    /// <summary>Abandons the questions to the local replica when the coordinator stops.</summary>
    public void GiveUp() => _own.ForEach(ask => ask.GiveUp());

    private bool HasMoved(HashRing ring) => !FormerQuorums.AreUnchanged(
        ring, request.Key.Partition, shared.Settings.QuorumOf(request, ring), shared.Settings);

    private IActorRef HandoverIn(IActorContext context, HashRing ring, TimeSpan deadline)
    {
        if (_handover?.Ring != ring)
        {
            var props = KeyHandover.Props(shared, request, ring, deadline);
            _handover = (ring, RequestActors.Of(context.System).Start(context, props));
        }

        return _handover.Value.Actor;
    }
}
