using KvNode.Replica.Partitions;

namespace KvNode.Replica.Journaling;

/// <summary>
/// A write from a <see cref="PartitionReplica"/> to the <see cref="Journal"/>. The journal returns it among the
/// <see cref="CommittedWrites"/>, or else answers with a <see cref="JournalRefusal"/> or a <see cref="DroppedWrite"/>.
/// </summary>
/// <param name="Entry">Supersedes both the stored entry and any entry being journaled for its key.</param>
/// <param name="Replica">The replica that sent the write.</param>
/// <param name="Asker">The actor that waits for the replica's answer.</param>
/// <param name="IsShown">Whether the entry counts as seen by a read, as in a write-back.</param>
/// <param name="IsReplacement">Whether reads of the key must wait until the write's outcome is certain.</param>
internal sealed record JournalWrite(Entry Entry, IActorRef Replica, IActorRef Asker, bool IsShown, bool IsReplacement)
{
    /// <summary>
    /// <see cref="JournalProgress.Recoveries"/> before the replica looked the key up; null if the write rests on no
    /// lookup.
    /// </summary>
    public required int? Recoveries { get; init; }

    /// <summary>For a promise, the request that is answered after the commit.</summary>
    public PrepareReplica? Prepare { get; init; }

    /// <summary>Whether the key's row may be damaged, so that an older entry may replace it.</summary>
    public bool MayReplaceDamage { get; init; }

    /// <inheritdoc cref="Change.StaysAbsent"/>
    public bool StaysAbsent { get; init; }

    /// <summary>From then on the write may come back as a <see cref="DroppedWrite"/>.</summary>
    public TimeSpan Deadline { get; init; } = TimeSpan.MaxValue;

    /// <summary>The journal's own write of an open promise whose event it is about to trim.</summary>
    public static JournalWrite Repeating(Entry promise) =>
        new(promise, ActorRefs.Nobody, ActorRefs.Nobody, IsShown: false, IsReplacement: false) { Recoveries = null };
}

/// <summary>Writes for the <see cref="Journal"/>, in order. It takes them all before it starts a commit.</summary>
internal sealed record JournalWrites(IReadOnlyList<JournalWrite> Writes);

/// <summary>These writes are committed and applied to the state, in this order.</summary>
internal sealed record CommittedWrites(IReadOnlyList<JournalWrite> Writes);

/// <summary>The write's deadline has passed in the journal's queue. It has not reached the log.</summary>
internal sealed record DroppedWrite(JournalWrite Write);
