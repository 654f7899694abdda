using KvNode.Logging;
using KvNode.Runtime;

namespace KvNode.Peers.Links;

/// <summary>Stands in for a remote asker, and passes the replica's reply to the <see cref="PeerLink"/>.</summary>
internal sealed class LinkedAsker(
    Inbox<LinkAnswer> answers, IActorRef other, uint number, uint run, MemoryBudget memory) : ReplyRef
{
    /// <summary>A path on the peer, so that the <see cref="RingFence"/> can tell which node asks.</summary>
    public override ActorPath Path => other.Path;

    protected override IActorRef Owner => answers.Owner;

    protected override void OnMessage(object message, IActorRef? sender)
    {
        var bytes = LinkMemory.ChargeOf(message, memory);
        var lease = bytes > 0 ? memory.Lease() : null;
        if (lease?.TryGrowTo(bytes) == false)
        {
            RarePaths.Note(RarePath.AnswerWithoutMemory);
            message = LinkMemory.Refused;
        }

        answers.Add(new LinkAnswer(number, run, message, lease));
    }
}

/// <summary>A replica's answer, on its way back over the link by which the request has come.</summary>
/// <param name="Number">The number of the request.</param>
/// <param name="AskedBy">The run id of the peer that asked.</param>
/// <param name="Reply">The answer.</param>
/// <param name="Memory">Pays for a large value while it waits for the link.</param>
internal readonly record struct LinkAnswer(uint Number, uint AskedBy, object Reply, MemoryLease? Memory);
