namespace KvNode.Requests;

/// <summary>The actor of one PUT or DELETE. It carries messages, and <see cref="PlainWrite"/> decides.</summary>
internal sealed class WriteCoordinator : SingleCoordinator
{
    internal WriteCoordinator(WritePlan plan)
        : base(plan.Request, plan.Replication) => Request = new RunningWrite(plan, this);

    protected override IRunningRequest Request { get; }

    public static Props Props(
        ClientRequest request, IActorRef replyTo, Replication replication, Action<UnfinishedWrite> finishByBallot) =>
        Akka.Actor.Props.CreateBy(new WritePlan(request, replyTo, replication, finishByBallot));
}
