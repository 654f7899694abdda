namespace KvNode.Requests;

/// <summary>
/// What a <see cref="RunningRequest"/> needs of the actor in which it runs, alone or in a batch. Times are by the
/// actor system's monotonic clock.
/// </summary>
internal interface ICoordinator
{
    /// <summary>Takes messages for the request.</summary>
    IActorRef Self { get; }

    ReplicaAsks Asks { get; }

    /// <summary>The request's deadline.</summary>
    TimeSpan Until { get; }

    TimeSpan Now { get; }

    /// <summary>When the present message was taken. The requests of a batch share one reading of the clock.</summary>
    TimeSpan ReceivedAt { get; }

    /// <summary>Sends the request a message later. Only one may be pending.</summary>
    void Schedule(TimeSpan due, object message);
}
