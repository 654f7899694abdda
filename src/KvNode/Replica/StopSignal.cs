using Akka.Actor;

namespace KvNode.Replica;

/// <summary>
/// Cancels a token when the actor system begins to stop its actors. A callback at its termination would be too late
/// for an actor that blocks, because the termination waits for that actor.
/// </summary>
internal sealed class StopSignal(CancellationTokenSource source) : UntypedActor
{
    public static CancellationToken Start(ActorSystem system)
    {
        var source = new CancellationTokenSource();
        system.ActorOf(Props.Create(() => new StopSignal(source)), "stop-signal");
        return source.Token;
    }

    protected override void OnReceive(object message) => Unhandled(message);

    protected override void PostStop() => source.Cancel();
}
