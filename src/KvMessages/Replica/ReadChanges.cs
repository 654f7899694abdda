namespace KvMessages.Replica;

/// <summary>
/// Asks a node which keys it has committed since a cursor. It answers with <see cref="Changes"/>, and keeps a log
/// from then on.
/// </summary>
/// <param name="After">The default is in no log, and so fetches a first cursor.</param>
public sealed record ReadChanges(ChangeFilter Filter, ChangeCursor After) : ReplicaRequest
{
    public override Key Key => KeyPrefix.Empty.Start;

    /// <summary>How long the node may wait for a change before it sends an empty page.</summary>
    internal TimeSpan Hold { get; init; }

    /// <summary>That of a follower on the sender which the writers have left behind; null = there is none.</summary>
    internal KeyPrefix? LaggingPrefix { get; init; }
}

/// <param name="Entries">In the order of their commits.</param>
/// <param name="Next">Where to go on.</param>
public sealed record Changes(IReadOnlyList<Change> Entries, ChangeCursor Next) : ReplicaReply
{
    /// <summary>The cursor is not in the log, so changes may be missing. <see cref="Next"/> is the log's end.</summary>
    public bool IsGap { get; init; }

    public bool HasMore { get; init; }

    /// <summary>How long the node has waited before it read the page.</summary>
    internal TimeSpan HeldFor { get; init; }
}

/// <param name="Log">The id of a node's change log; never 0.</param>
/// <param name="Position">The number of changes before this place.</param>
public readonly record struct ChangeCursor(ulong Log, long Position);
