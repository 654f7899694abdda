using KvNode.Runtime;

namespace KvNode.Transactions;

/// <summary>
/// The actor of one procedure, such as a transaction. Akka resumes the procedure on this actor after every wait, so it
/// needs no locks.
/// </summary>
internal sealed class ProcedureActor(Func<Task> procedure) : UntypedActor
{
    public static Props Props(Func<Task> procedure) => Akka.Actor.Props.CreateBy(new Producer(procedure));

    protected override void PreStart() => Self.Tell(new Begin(), Self);

    protected override void OnReceive(object message) => RunTask(async () =>
    {
        await procedure();
        Context.Stop(Self);
    });

    private sealed record Begin;

    private sealed class Producer(Func<Task> procedure) : IActorProducer<ProcedureActor>
    {
        public ActorBase Produce() => new ProcedureActor(procedure);
    }
}
