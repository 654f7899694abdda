namespace KvNode.Requests;

/// <summary>The actor of one GET. It carries messages, and <see cref="PlainRead"/> decides.</summary>
internal sealed class ReadCoordinator : SingleCoordinator
{
    internal ReadCoordinator(ReadPlan plan)
        : base(plan.Request, plan.Replication) => Request = new RunningRead(plan, this);

    protected override IRunningRequest Request { get; }

    public static Props Props(GetEntity request, IActorRef replyTo, Replication replication) =>
        Akka.Actor.Props.CreateBy(new ReadPlan(request, replyTo, replication, replication.Ring));
}
