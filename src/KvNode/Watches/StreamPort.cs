using KvNode.Runtime;

namespace KvNode.Watches;

/// <summary>A stream's address: tells the <see cref="WatchHub"/> whose client has asked for more.</summary>
internal sealed class StreamPort(WatchRequest request) : UntypedActor
{
    public static Props Props(WatchRequest request) => Akka.Actor.Props.CreateBy(new Producer(request));

    protected override void OnReceive(object message)
    {
        if (message is NextEvents)
            Context.Parent.Forward(new Asked(request));
        else
            Unhandled(message);
    }

    internal sealed record Asked(WatchRequest Request);

    private sealed class Producer(WatchRequest request) : IActorProducer<StreamPort>
    {
        public ActorBase Produce() => new StreamPort(request);
    }
}
