using Akka.Actor;
using Akka.Configuration;
using Akka.Dispatch;
using Akka.Dispatch.MessageQueues;
using KvNode.Replica.Lookups;

namespace KvSimulation.Faults;

/// <summary>Of the actors that have their own thread, lets the lookups of each <see cref="RowFinder"/> hang.</summary>
internal sealed class FinderMailbox(Settings settings, Config config) : MailboxType(settings, config)
{
    public override IMessageQueue Create(IActorRef owner, ActorSystem system) =>
        owner.Path.Name.StartsWith(RowFinder.NamePrefix, StringComparison.Ordinal)
            ? new BlockableQueue(SimulatedNode.Of(system.Settings.Config).Attached<ReplicaDelays>()!)
            : new UnboundedMessageQueue();
}
