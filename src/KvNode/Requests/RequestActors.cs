using Akka.Actor;
using Akka.Actor.Internal;
using Akka.Dispatch;

namespace KvNode.Requests;

/// <summary>
/// Starts the actors of a request without <c>ActorOf</c>, which looks up the child's path in the configuration several
/// times, for its deployment, mailbox and dispatcher. Those lookups are a third of the cost of an actor that lives for
/// a millisecond.
/// </summary>
internal sealed class RequestActors : IExtension
{
    private const string Dispatcher = "akka.actor.request-dispatcher";

    private readonly ActorSystemImpl _system;
    private readonly MessageDispatcher _dispatcher;
    private readonly MessageDispatcher _pool;
    private readonly SmallMailbox _mailbox = new();
    private long _started;

    private RequestActors(ActorSystemImpl system)
    {
        _system = system;
        _pool = system.Dispatchers.DefaultGlobalDispatcher;
        _dispatcher = system.Dispatchers.HasDispatcher(Dispatcher) ? system.Dispatchers.Lookup(Dispatcher) : _pool;
    }

    public static RequestActors Of(ActorSystem system) => system.WithExtension<RequestActors, Provider>();

    /// <param name="parent">The context of the calling actor.</param>
    /// <param name="mayBlock">Keeps the actor off its senders' threads.</param>
    public IActorRef Start(IActorContext parent, Props props, bool mayBlock = false)
    {
        var cell = (ActorCell)parent;
        var number = Interlocked.Increment(ref _started);
        // Names from ActorOf begin with $. Range coordinators get those, under the same parent.
        var name = $"~{number:x}";
        cell.ReserveChild(name);
        var child = new LocalActorRef(
            _system, props, mayBlock ? _pool : _dispatcher, _mailbox, (IInternalActorRef)cell.Self,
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
