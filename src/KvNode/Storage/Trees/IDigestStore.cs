using KvMessages.Repair;

namespace KvNode.Storage.Trees;

/// <summary>
/// Where a <see cref="DigestIndex"/> keeps its digests, its trees and its queue. A digest with
/// <see cref="Version.None"/> means that the key has no row. <see cref="Enqueue"/> may run beside the other members,
/// which are called by one thread at a time and throw <see cref="EntryTableException"/>.
/// </summary>
internal interface IDigestStore
{
    /// <summary>The most digests for one <see cref="Find"/> or <see cref="Write"/>.</summary>
    int BatchSize { get; }

    /// <summary>Whether a <see cref="Write"/> could outlast its entries, unless the journal is synced first.</summary>
    bool NeedsJournalSync { get; }

    /// <summary>Queues the digests of entries that were just applied. Never waits for a disk.</summary>
    void Enqueue(IReadOnlyList<Entry> entries);

    /// <summary>Hands over all that is queued now, oldest part first. A part stays queued if its fold throws.</summary>
    /// <param name="fold">Gets the last digest of each key in a part, and may reorder them.</param>
    void Drain(Action<ArraySegment<EntryStamp>> fold);

    /// <summary>Returns the first key that the build has not scanned; null if the index is complete.</summary>
    Key? ReadPosition();

    void WritePosition(Key? next);

    IReadOnlyList<TreeBranch> ReadBranches();

    /// <summary>Returns the stored digest for the key of each given one.</summary>
    EntryStamp[] Find(IReadOnlyList<EntryStamp> digests);

    /// <summary>Replaces digests and their branches, atomically.</summary>
    void Write(IReadOnlyList<EntryStamp> digests, IReadOnlyList<TreeBranch> branches);

    /// <summary>Lists the first digests of a range in <see cref="EntryStamp.Order"/>.</summary>
    IReadOnlyList<EntryStamp> List(DigestRange range, int limit);
}
