namespace KvNode.Storage.State;

/// <summary>A state that loads a row into its memory, and keeps it current there until its request is served.</summary>
internal interface ILoadingState : IEntryState
{
    /// <summary>
    /// Sends the request back to the replica in a <see cref="Buffered.RowRequest"/>, once its row can be found. If the
    /// load fails, the asker gets the failure.
    /// </summary>
    void Load(ReplicaRequest request, IActorRef asker, IActorRef replica);
}
