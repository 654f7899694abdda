using Akka.Actor;
using Akka.Configuration;
using Akka.Dispatch;
using Akka.Dispatch.MessageQueues;
using KvNode.Replica.Journaling;

namespace KvSimulation.Faults;

/// <summary>The mailbox of the journal, and of the actor that looks up the rows of a buffered table.</summary>
internal sealed class BlockableMailbox(Settings settings, Config config) : MailboxType(settings, config)
{
    public override IMessageQueue Create(IActorRef owner, ActorSystem system)
    {
        var delays = SimulatedNode.Of(system.Settings.Config).Attached<ReplicaDelays>()!;
        return owner.Path.Name == Journal.Name ? new JournalQueue(delays) : new BlockableQueue(delays);
    }

    private sealed class JournalQueue(ReplicaDelays delays) : BlockableQueue(delays)
    {
        protected override bool MayBlockOn(object message) => message is GroupCommitted && Delays.DrawSlowApply();
    }
}
