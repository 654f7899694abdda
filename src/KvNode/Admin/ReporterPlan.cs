using Akka.Actor;
using KvNode.Lifecycle;
using KvNode.Replica;
using KvNode.Requests;
using KvNode.Ring;
using KvNode.Settings;

namespace KvNode.Admin;

/// <summary>What a <see cref="Reporter"/> is made for, and whom it asks or looks at.</summary>
internal sealed record ReporterPlan : IActorProducer<Reporter>
{
    public required NodeStatus Status { get; init; }

    public required Replication Shared { get; init; }

    public required LocalReplica Store { get; init; }

    public required AdminSettings Settings { get; init; }

    /// <summary>The reporter of a node.</summary>
    public required Func<RingMember, IActorRef> ReporterOf { get; init; }

    public ActorBase Produce() => new Reporter(this);
}
