namespace KvNode.Logging;

/// <summary>
/// Tells the simulation of decisions and steps that show in no message, so that it can count them, and aim faults at
/// them. Nothing in the node may depend on the observer, and a production process has none.
/// </summary>
internal static class RarePaths
{
    public static Action<RarePath>? Observer { get; set; }

    public static void Note(RarePath path) => Observer?.Invoke(path);
}

/// <summary>A word of each name says which runs are likely to pass it, such as Move or Refill.</summary>
internal enum RarePath
{
    /// <summary>A replica has replaced a plain write's version by the restamped one.</summary>
    VersionReplaced,

    /// <summary>A ballot has found its request's earlier entry to be the newest, and has made it firm.</summary>
    LeadingAttemptApplied,

    /// <summary>A transaction's attempt begins to take its pivot.</summary>
    PivotBegun,

    ViewOpenedDuringPivot,

    /// <summary>A target cannot run a forward that has come in time.</summary>
    ForwardDeclined,

    ForwardLate,
    ForwardRepeated,

    /// <summary>A procedure's step waits for the node's other steps.</summary>
    StepQueued,

    /// <summary>The journal refuses a write, since the state is full and cannot be flushed.</summary>
    StateFull,

    /// <summary>A large value is left out of the group commit that overwrites it.</summary>
    OverwrittenInGroup,

    /// <summary>A large write waits on its link until the peer has memory for it.</summary>
    WriteDeferred,

    /// <summary>A replica's answer is replaced by a refusal, since there is no memory for its value.</summary>
    AnswerWithoutMemory,

    BallotEvicted,
    ShownVersionEvicted,

    /// <summary>A plain write has met a newer version, and needs another one.</summary>
    RestampDue,

    /// <summary>The entries that a node wrote alone are restamped, and it is about to record that.</summary>
    ProvisionalRestamped,

    /// <summary>An attempt has written its intents, and has yet to verify its keys.</summary>
    TransactionLocked,

    /// <summary>The ballot that will commit, or settle a key, has its promises, and waits for its permit.</summary>
    TransactionPrepared,

    /// <summary>Such a ballot has waited too long, and lifts its basis instead.</summary>
    TransactionPrepareLapsed,

    TransactionCommits,

    /// <summary>The slot holds the commit, and the keys still have their intents.</summary>
    TransactionCommitted,

    /// <summary>A node follows a ring in which nodes copy their future shares.</summary>
    MoveBegun,

    /// <summary>A node has compared the trees for a stage of a move, and begins its exchanges.</summary>
    MovePlanned,

    /// <summary>The exchange of a partition with entries has ended, and its watermarks are not saved yet.</summary>
    MoveAdvanced,

    /// <summary>A node has done its part of a stage, and asks whether the others have too.</summary>
    MoveShareFetched,

    /// <summary>A node follows a ring in which the new owners catch up.</summary>
    MoveSwitched,

    MoveEnded,
    MoveCleanedUp,

    /// <summary>As <see cref="MovePlanned"/>.</summary>
    RefillPlanned,

    /// <summary>As <see cref="MoveAdvanced"/>.</summary>
    RefillAdvanced,

    RefillEnded,

    /// <summary>A peer has seen later data of this node, and the ring does not show the loss yet.</summary>
    RollbackRevealed,

    RollbackDeclared,

    /// <summary>An exchange has found that the copies of a partition differ.</summary>
    RepairFoundDifference,

    /// <summary>A node is about to remove settled tombstones.</summary>
    RepairPurges,

    /// <summary>The state is flushed, and the journal is not trimmed yet.</summary>
    FlushEnded,

    FlushTrimmed,
}
