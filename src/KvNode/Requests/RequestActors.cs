using Akka.Actor;
using Akka.Actor.Internal;
using Akka.Dispatch;

namespace KvNode.Requests;

/// <summary>
/// Starts the actors of a request: as <c>ActorOf</c> does, but that first looks up by the child's path, several times,
/// whether the configuration puts it on another node, and which mailbox and dispatcher it has. For actors that live for
/// a millisecond this takes a third of all that they cost.
/// </summary>
internal sealed class RequestActors : IExtension
{
    private readonly ActorSystemImpl _system;
    private readonly MessageDispatcher _dispatcher;
    private readonly SmallMailbox _mailbox = new();
    private long _started;

    private RequestActors(ActorSystemImpl system)
    {
        _system = system;
        _dispatcher = system.Dispatchers.DefaultGlobalDispatcher;
    }

    public static RequestActors Of(ActorSystem system) => system.WithExtension<RequestActors, Provider>();

    /// <param name="parent">Of the actor that calls this.</param>
    public IActorRef Start(IActorContext parent, Props props)
    {
        var cell = (ActorCell)parent;
        var number = Interlocked.Increment(ref _started);
        // ActorOf begins with $: a range has such a name, and the same parent.
        var name = $"~{number:x}";
        cell.ReserveChild(name);
        var child = new LocalActorRef(
            _system, props, _dispatcher, _mailbox, (IInternalActorRef)cell.Self,
            new ChildActorPath(cell.Self.Path, name, number));
        cell.InitChild(child);
        child.Start();
        return child;
    }

    private sealed class Provider : ExtensionIdProvider<RequestActors>
    {
        public override RequestActors CreateExtension(ExtendedActorSystem system) => new((ActorSystemImpl)system);
    }
}
