using Akka.Actor;
using KvMessages.Client;

namespace KvHttp.Front;

/// <summary>
/// Admits requests: starts one coordinator per request while fewer than <c>MaxInFlight</c> are running, and refuses the
/// rest at once, so nothing queues here. The coordinator replies directly to the sender. Ranges are long-lived and have
/// a separate limit, so that they leave room for other requests.
/// </summary>
public sealed class HttpFront : UntypedActor
{
    private readonly HttpFrontSettings _settings;
    private readonly StartCoordinator _start;
    private readonly Unavailable _full;
    private readonly Unavailable _fullOfRanges;

    /// <summary>Coordinators that have not terminated: 0 to <c>MaxInFlight</c>.</summary>
    private int _atWork;

    /// <summary>Coordinators of ranges that have not terminated: at most <c>MaxRanges</c>.</summary>
    private readonly HashSet<IActorRef> _ranges = [];

    private HttpFront(HttpFrontSettings settings, StartCoordinator start)
    {
        _settings = settings;
        _start = start;
        _full = new Unavailable(
            $"{settings.MaxInFlight} requests are at work on this node, which is its limit", settings.RetryAfter);
        _fullOfRanges = new Unavailable(
            $"{settings.MaxRanges} ranges are open on this node, which is its limit", settings.RetryAfter);
    }

    public static Props Props(HttpFrontSettings settings, StartCoordinator start) =>
        Akka.Actor.Props.CreateBy(new Producer(settings, start));

    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case ClientRequest refused when _settings.WhyRefused(refused) is { } reason:
                Sender.Tell(new Unavailable(reason, _settings.RetryAfter));
                break;
            case RangeEntities when _ranges.Count >= _settings.MaxRanges:
                Sender.Tell(_fullOfRanges);
                break;
            case RangeEntities range:
                _ranges.Add(Start(range));
                break;
            case ClientRequest when _atWork >= _settings.MaxInFlight:
                Sender.Tell(_full);
                break;
            case ClientRequest request:
                Start(request);
                _atWork++;
                break;
            default:
                Unhandled(message);
                break;
        }
    }

    private IActorRef Start(ClientRequest request) => _start(Context, request, Sender);

    protected override SupervisorStrategy SupervisorStrategy() => new EndOfCoordinators(this);

    private void OnEnd(IActorRef coordinator)
    {
        if (_ranges.Count == 0 || !_ranges.Remove(coordinator))
            _atWork--;
    }

    /// <summary>
    /// Stops a failed coordinator, since a restart would lose its requests and replies. Also reports terminations: this
    /// hook is free, whereas watching a child costs two messages.
    /// </summary>
    private sealed class EndOfCoordinators(HttpFront front) : OneForOneStrategy(_ => Directive.Stop)
    {
        public override void HandleChildTerminated(
            IActorContext actorContext, IActorRef child, IEnumerable<IInternalActorRef> children) => front.OnEnd(child);
    }

    private sealed class Producer(HttpFrontSettings settings, StartCoordinator start)
        : IIndirectActorProducer
    {
        public Type ActorType => typeof(HttpFront);

        public ActorBase Produce() => new HttpFront(settings, start);

        public void Release(ActorBase actor)
        {
        }
    }
}
