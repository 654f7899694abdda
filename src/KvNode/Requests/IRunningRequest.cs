namespace KvNode.Requests;

/// <summary>Connects the core of a read, a write or ballots to its <see cref="ICoordinator"/>.</summary>
internal interface IRunningRequest
{
    bool IsDone { get; }

    void Start();

    /// <returns>False for a message that it does not know.</returns>
    bool Receive(object message);

    /// <summary>Call it once: when the request is done, or is abandoned at any stage.</summary>
    void End();
}
