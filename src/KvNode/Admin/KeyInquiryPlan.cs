using Akka.Actor;
using KvMessages;
using KvNode.Lifecycle;

namespace KvNode.Admin;

/// <summary>What a <see cref="KeyInquiry"/> is made for.</summary>
/// <param name="Asker">Gets the report.</param>
internal sealed record KeyInquiryPlan(Key Key, IActorRef Asker, ReporterPlan Node) : IActorProducer<KeyInquiry>
{
    public ActorBase Produce() => new KeyInquiry(this);
}
