using KvMessages.Repair;

namespace KvNode.Replica.Journaling;

/// <summary>
/// With <c>durability = async</c>, holds back the answers to repairs, refills and moves until the journal is synced.
/// Their askers go on to raise watermarks, end stages and purge rows, which a power failure on this node would not take
/// back. So an exchange learns only what is durable, as it does with <c>fsync</c>. Thread-safe.
/// </summary>
/// <param name="syncer">The <see cref="JournalSyncer"/>.</param>
internal sealed class SyncGate(JournalProgress progress, HeldAnswers answers, IActorRef syncer)
{
    /// <summary>Returns a reference that passes each request on to its server, and guards the answer.</summary>
    public IActorRef Before(Func<ReplicaRequest, IActorRef> serverOf) => new Entrance(this, syncer, serverOf);

    /// <summary>Whether the answer tells an exchange what this node holds or lacks.</summary>
    public static bool Vouches(ReplicaRequest request) =>
        request is RepairReplica or PurgeReplica or ReadLeaves or ReadStamps or ReadRoots { Partitions.Count: > 0 };

    private void Pass(object answer, IActorRef asker, IActorRef? sender)
    {
        if (answer is ReplicaFailed || progress.IsSynced)
        {
            asker.Tell(answer, sender);
            return;
        }

        answers.Add(answer, asker, sender);
        syncer.Tell(new JournalSyncer.AnswerHeld(), ActorRefs.NoSender);
    }

    private sealed class Entrance(SyncGate gate, IActorRef owner, Func<ReplicaRequest, IActorRef> serverOf) : ReplyRef
    {
        protected override IActorRef Owner => owner;

        protected override void OnMessage(object message, IActorRef? sender)
        {
            var request = (ReplicaRequest)message;
            serverOf(request).Tell(request, Vouches(request) ? new GuardedAsker(gate, sender!) : sender);
        }
    }

    private sealed class GuardedAsker(SyncGate gate, IActorRef asker) : ReplyRef
    {
        protected override IActorRef Owner => asker;

        protected override void OnMessage(object message, IActorRef? sender) => gate.Pass(message, asker, sender);
    }
}
