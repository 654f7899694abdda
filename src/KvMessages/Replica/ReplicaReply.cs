namespace KvMessages.Replica;

/// <summary>A replica's one answer to a <see cref="ReplicaRequest"/>.</summary>
public abstract record ReplicaReply;

/// <summary>The replica has committed this version to its journal. A newer one may have replaced it since.</summary>
public sealed record Journaled(Version Version) : ReplicaReply;

/// <summary>The replica holds (or has promised) something newer than what was sent; nothing was written.</summary>
/// <param name="Version">The newer version: the sender moves its clock past it.</param>
/// <param name="MayHaveBeenShown">False: this replica has never returned the sent entry to a read, and never will.
/// True: it may have held the entry earlier and returned it to a read.</param>
public sealed record Superseded(Version Version, bool MayHaveBeenShown = false) : ReplicaReply
{
    /// <summary>The replica may have promised a ballot above the sent entry, which may have built on it.</summary>
    public bool IsPromised { get; init; }

    /// <summary>The replica holds a newer entry, and has certainly promised no ballot above the sent one.</summary>
    public bool IsOverwritten { get; init; }
}

/// <summary>The replica has journaled its promise to a <see cref="PrepareReplica"/>.</summary>
/// <param name="Entry">What it holds; null = no row.</param>
/// <param name="ShownAs">The versions under which it has shown the tag <see cref="PrepareReplica.Attempt"/>.</param>
/// <param name="MayHaveForgotten">It may have shown that tag under other versions too.</param>
public sealed record Promised(Entry? Entry, IReadOnlyList<Version> ShownAs, bool MayHaveForgotten) : ReplicaReply;

/// <summary>What the replica holds: an entry, a tombstone, or null when it never saw the key.</summary>
public sealed record Held(Entry? Entry) : ReplicaReply;

/// <summary>
/// The replica holds the value with the version <see cref="ReadReplica.Known"/>, or no entry above this version if
/// it was asked for no more (<see cref="ReadReplica.IsOfVersion"/>).
/// </summary>
public sealed record Confirmed(Version Version) : ReplicaReply;

/// <summary>
/// The replica did nothing, because its node uses another ring than the sender. The two nodes now exchange their ring
/// states, so the sender should retry shortly.
/// </summary>
/// <param name="Ring">The version of its ring.</param>
/// <param name="Id">The id of its ring. Rings with different ids never merge.</param>
public sealed record OtherRing(ulong Ring, ulong Id) : ReplicaReply
{
    /// <summary>Tells rings with the same id apart; 0 = the replica's ring has none yet.</summary>
    public ulong Identity { get; init; }
}
