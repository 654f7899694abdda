using Akka.Actor.Internal;
using Akka.Dispatch;
using Akka.Event;

namespace KvNode.Runtime;

/// <summary>
/// Creates the actors of a request without <c>ActorOf</c>, which looks up the child's path in the configuration several
/// times, for its deployment, mailbox and dispatcher. Those lookups are a third of the cost of an actor that lives for
/// a millisecond.
/// </summary>
internal sealed class RequestActors : IExtension
{
    private readonly ActorSystemImpl _system;
    private readonly NodeLoops _loops;
    private readonly MessageDispatcher[] _dispatchers;
    private readonly SmallMailbox _mailbox = new();
    private long _started;

    private RequestActors(ActorSystemImpl system)
    {
        _system = system;
        _loops = NodeLoops.Of(system);
        _dispatchers = LoopDispatcher.RegisterAll(system);
    }

    /// <summary>The ids of the dispatchers of these actors, in the order of <see cref="NodeLoops.Choose"/>.</summary>
    public IEnumerable<string> DispatcherIds => _loops.All.Count == 0
        ? [Dispatchers.DefaultDispatcherId]
        : _dispatchers.Select(dispatcher => dispatcher.Id);

    /// <summary>How many actors it has created.</summary>
    public long Started => Interlocked.Read(ref _started);

    public static RequestActors Of(ActorSystem system) =>
        system.GetExtension<RequestActors>() ?? system.WithExtension<RequestActors, Provider>();

    /// <summary>Creates an actor on the caller's loop. The parent still has to start it.</summary>
    /// <param name="inPool">Its work takes too long for a loop.</param>
    public IInternalActorRef Create(RequestParent parent, Props props, bool inPool)
    {
        var number = Interlocked.Increment(ref _started);
        // Names from ActorOf begin with $. Range coordinators get those, under the same path.
        var path = new ChildActorPath(parent.Path, $"~{number:x}", number);
        var dispatcher = inPool ? _system.Dispatchers.DefaultGlobalDispatcher : _dispatchers[_loops.Choose()];
        return new LocalActorRef(_system, props, dispatcher, _mailbox, parent, path);
    }

    /// <summary>Logs an actor's failure, as a supervisor does.</summary>
    public void Report(IActorRef failed, Exception cause)
    {
        var message = (cause as ActorInitializationException)?.InnerException?.Message ?? cause.Message;
        _system.EventStream.Publish(new Error(cause, failed.Path.ToString(), typeof(RequestParent), message));
    }

    private sealed class Provider : ExtensionIdProvider<RequestActors>
    {
        public override RequestActors CreateExtension(ExtendedActorSystem system) => new((ActorSystemImpl)system);
    }
}
