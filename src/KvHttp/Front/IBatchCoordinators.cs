namespace KvHttp.Front;

/// <summary>Coordinators that can run many requests in one actor.</summary>
internal interface IBatchCoordinators : ICoordinators
{
    /// <summary>Each request adds one to <see cref="ICoordinators.Count"/> until it has ended.</summary>
    /// <param name="front">The front's context.</param>
    void Start(IActorContext front, IReadOnlyList<BatchedRequest> requests);
}
