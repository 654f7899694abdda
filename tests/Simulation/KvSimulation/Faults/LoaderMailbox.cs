using Akka.Actor;
using Akka.Configuration;
using Akka.Dispatch;
using Akka.Dispatch.MessageQueues;

namespace KvSimulation.Faults;

/// <summary>The mailbox of the actor that looks up the rows of a buffered table for the partitions.</summary>
internal sealed class LoaderMailbox(Settings settings, Config config) : MailboxType(settings, config)
{
    public override IMessageQueue Create(IActorRef owner, ActorSystem system) =>
        new BlockableQueue(SimulatedNode.Of(system.Settings.Config).Attached<ReplicaDelays>()!);
}
