using Akka.Actor;
using KvMessages.Client;

namespace KvHttp.Front;

/// <summary>
/// Starts one coordinator per request, which replies directly to the sender. Nothing queues here: the listener has
/// admitted the request. But coordinators may outlive their replies, so the front bounds their number itself.
/// </summary>
public sealed class HttpFront : UntypedActor
{
    private readonly HttpFrontSettings _settings;
    private readonly ICoordinators _coordinators;
    private readonly Unavailable _full;
    private readonly Unavailable _fullOfRanges;

    private HttpFront(HttpFrontSettings settings, ICoordinators coordinators)
    {
        _settings = settings;
        _coordinators = coordinators;
        _full = new Unavailable(
            $"the node has reached its limit of {settings.MaxInFlight} requests in flight", settings.RetryAfter);
        _fullOfRanges = new Unavailable(
            $"the node has reached its limit of {settings.MaxRanges} open ranges", settings.RetryAfter);
    }

    public static Props Props(HttpFrontSettings settings, ICoordinators coordinators) =>
        Akka.Actor.Props.CreateBy(new Producer(settings, coordinators));

    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case ClientRequest refused when _settings.WhyRefused(refused) is { } reason:
                Sender.Tell(new Unavailable(reason, _settings.RetryAfter));
                break;
            case WatchRequest when _settings.Watches is null:
                Sender.Tell(new Unsupported("this node does not serve watches"));
                break;
            case WatchRequest or CancelWatch:
                _settings.Watches?.Forward(message);
                break;
            case RangeEntities when Context.GetChildren().Count() >= _settings.MaxRanges:
                Sender.Tell(_fullOfRanges);
                break;
            case RangeEntities range:
                Context.ActorOf(_coordinators.OfRange(range, Sender));
                break;
            case ClientRequest when _coordinators.Count >= _settings.MaxInFlight:
                Sender.Tell(_full);
                break;
            case ClientRequest request:
                _coordinators.Start(Context, request, Sender);
                break;
            default:
                Unhandled(message);
                break;
        }
    }

    protected override void PostStop() => _coordinators.StopAll();

    /// <summary>A restart would lose a range's requests and replies.</summary>
    protected override SupervisorStrategy SupervisorStrategy() => Akka.Actor.SupervisorStrategy.StoppingStrategy;

    private sealed class Producer(HttpFrontSettings settings, ICoordinators coordinators) : IIndirectActorProducer
    {
        public Type ActorType => typeof(HttpFront);

        public ActorBase Produce() => new HttpFront(settings, coordinators);

        public void Release(ActorBase actor)
        {
        }
    }
}
