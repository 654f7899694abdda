using Akka.Actor;
using KvNode.Peers;

namespace KvNode.Requests;

/// <summary>The questions of one coordinator; each is answered by a <see cref="ReplicaAnswer"/>.</summary>
internal sealed class ReplicaAsks(PeerTable peers)
{
    private readonly List<OwnAsk> _own = [];

    /// <param name="context">The coordinator's context.</param>
    public void Ask(IActorContext context, ReplicaQuestion question)
    {
        if (question.Peer != peers.Self)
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
}
