namespace KvNode.Ballots;

/// <summary>
/// The states of a <see cref="ConditionalWrite"/>, in order. It may skip some, and a ballot without an outcome leads
/// back to <see cref="Pausing"/>.
/// </summary>
internal enum ConditionalStage
{
    /// <summary>It waits until the ring allows conditional writes, for which it needs its identity.</summary>
    AwaitingLevel,

    /// <summary>This node's earlier requests for the key go first.</summary>
    Queueing,

    /// <summary>It has the turn, but waits: for another node's ballot, for this node's disk, or to try again.</summary>
    Pausing,

    /// <summary>A quorum read may refuse the request: see <see cref="Precheck"/>.</summary>
    Reading,

    /// <summary>A ballot is under way.</summary>
    Voting,

    /// <summary>An <see cref="EarlyPrepare"/> has its promises. It is back to voting once it has its permit.</summary>
    AwaitingPermit,

    /// <summary>The client has its answer. The remaining replies only decide which replicas get a hint.</summary>
    Answered,

    Done,
}
