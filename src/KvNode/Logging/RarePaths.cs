namespace KvNode.Logging;

/// <summary>
/// Tells the simulation of rare decisions that show in no message or metric, so that it can prove that its seeds reach
/// them. Nothing in the node may depend on the observer, and a production process has none.
/// </summary>
internal static class RarePaths
{
    public static Action<RarePath>? Observer { get; set; }

    public static void Note(RarePath path) => Observer?.Invoke(path);
}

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
}
