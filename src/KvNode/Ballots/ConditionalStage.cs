namespace KvNode.Ballots;

/// <summary>
/// The states of a <see cref="ConditionalWrite"/>, in order. It may skip some, and a ballot without an outcome leads
/// back to <see cref="Pausing"/>.
/// </summary>
internal enum ConditionalStage
{
    /// <summary>The ring may not allow conditions yet.</summary>
    AwaitingLevel,

    /// <summary>This node's earlier requests for the key go first.</summary>
    Queueing,

    /// <summary>It has the turn, but yields to another node's ballot, or waits between two of its own.</summary>
    Pausing,

    /// <summary>A quorum read may refuse the request: see <see cref="Precheck"/>.</summary>
    Reading,

    /// <summary>A ballot is under way.</summary>
    Voting,

    /// <summary>The client has its answer. Late replicas decide only who gets a hint.</summary>
    Answered,

    Done,
}
