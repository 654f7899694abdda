namespace KvHttp.Front;

/// <summary>The actors that carry out what the <see cref="HttpFront"/> admits.</summary>
public interface ICoordinators
{
    /// <summary>The number of coordinators from <see cref="Start"/> that have not terminated.</summary>
    int Count { get; }

    /// <summary>Starts the coordinator of a request for one key. It is not a child of the front.</summary>
    /// <param name="front">The front's context.</param>
    /// <param name="replyTo">Receives the coordinator's reply.</param>
    void Start(IActorContext front, ClientRequest request, IActorRef replyTo);

    /// <summary>Stops those of <see cref="Start"/>, without waiting for them.</summary>
    void StopAll();

    /// <summary>The coordinator of a range, which the front starts as its child.</summary>
    Props OfRange(RangeEntities range, IActorRef replyTo);
}
