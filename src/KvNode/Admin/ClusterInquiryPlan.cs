using Akka.Actor;
using KvNode.Lifecycle;

namespace KvNode.Admin;

/// <summary>What a <see cref="ClusterInquiry"/> is made for.</summary>
internal sealed record ClusterInquiryPlan(ReporterPlan Node) : IActorProducer<ClusterInquiry>
{
    public ActorBase Produce() => new ClusterInquiry(Node);
}
