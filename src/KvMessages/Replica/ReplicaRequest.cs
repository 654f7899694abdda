namespace KvMessages.Replica;

/// <summary>
/// What a <c>ReplicaAsk</c> sends to the partition's replica on one node; the answer is one <see cref="ReplicaReply"/>.
/// </summary>
public abstract record ReplicaRequest
{
    public abstract Key Key { get; }

    /// <summary>
    /// The ring version that the sender used to choose this replica. A replica with another version answers
    /// <see cref="OtherRing"/>. 0 accepts any ring; the node's own maintenance uses that.
    /// </summary>
    public ulong Ring { get; init; }

    /// <summary>
    /// When the sender stops waiting, by the monotonic clock of the actor system that holds the request. The replica
    /// must not journal the request after that. The wire carries the remaining time, so machines' clocks need not
    /// agree. <see cref="TimeSpan.MaxValue"/> = no deadline.
    /// </summary>
    public TimeSpan Deadline { get; init; } = TimeSpan.MaxValue;

    /// <summary>
    /// The span that asks, as in the header <c>traceparent</c> (W3C Trace Context); null = the request is not traced.
    /// </summary>
    public string? Trace { get; init; }
}

/// <summary>Journal and merge this entry, unless something newer is held.</summary>
/// <param name="Entry">What to hold.</param>
/// <param name="IsWriteBack">True when a read has seen the entry and writes it back: it may become what that read
/// returns, so the replica counts it as shown.</param>
public sealed record WriteReplica(Entry Entry, bool IsWriteBack = false) : ReplicaRequest
{
    public override Key Key => Entry.Key;

    /// <summary>
    /// The id of the sender's ring, for a hint: any version of that ring takes it, and a replica of another ring
    /// answers <see cref="OtherRing"/>. 0 accepts any ring.
    /// </summary>
    public ulong RingId { get; init; }

    /// <summary>
    /// The answer is <see cref="Journaled"/> only if the replica holds the entry now. It is not enough that it did
    /// before, or that the key has been purged since.
    /// </summary>
    public bool MustHold { get; init; }

    /// <summary>
    /// Spares the replica a lookup for a tombstone of its own node's sweep. It returns the key's stored entry without
    /// its value, or null if that may have changed. It is never sent to another node.
    /// </summary>
    internal Func<Entry?>? KnownEntry { get; init; }
}

/// <summary>
/// Asks a replica to give an entry a new version. The replica journals and merges it only if it holds the former
/// version and has returned that to no read. After <see cref="Journaled"/>, this replica never returns the former
/// version. After <see cref="Superseded"/>, nothing was written.
/// </summary>
/// <param name="Entry">The entry with its new version.</param>
/// <param name="Replaced">Its former version.</param>
public sealed record ReplaceReplica(Entry Entry, Version Replaced) : ReplicaRequest
{
    public override Key Key => Entry.Key;
}

/// <summary>Asks a replica for its entry of a key.</summary>
public sealed record ReadReplica(Key Target) : ReplicaRequest
{
    public override Key Key => Target;

    /// <summary>
    /// The version of a value that the sender expects to get elsewhere. A replica that holds that value answers
    /// <see cref="Confirmed"/> and does not send it. <see cref="Version.None"/> = send the entry in any case.
    /// </summary>
    public Version Known { get; init; }

    /// <summary>
    /// The sender needs only a version to write above, and shows it to no client. A replica may then answer
    /// <see cref="Confirmed"/> with its entry's version or a higher one.
    /// </summary>
    public bool IsOfVersion { get; init; }

    /// <summary>If the key has an open promise, the replica answers only when that is closed.</summary>
    public bool AwaitsPromise { get; init; }
}

/// <summary>
/// Asks a replica to promise that it takes no entry below the ballot until it has one at or above it. The answer is
/// <see cref="Promised"/> once the promise is journaled, or <see cref="Superseded"/>.
/// </summary>
/// <param name="Attempt">The tag of an entry that the sender has sent before, and whose fate it wants to know;
/// <see cref="Version.None"/> = there is none.</param>
public sealed record PrepareReplica(Key Target, Version Ballot, Version Attempt) : ReplicaRequest
{
    public override Key Key => Target;
}
