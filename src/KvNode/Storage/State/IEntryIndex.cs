using KvMessages.Repair;

namespace KvNode.Storage.State;

/// <summary>
/// A state's entries by partition and bucket, with their hash trees. An answer reflects every event that was applied
/// before the call. Any thread may call; calls may block, and throw <see cref="EntryTableException"/>, also while the
/// index is still being built.
/// </summary>
internal interface IEntryIndex
{
    TreeRoot Root(int partition);

    /// <summary>For each bucket, the XOR of its entries' hashes.</summary>
    ulong[] Leaves(int partition);

    /// <summary>
    /// For each sixteenth of each part, the XOR of its entries' hashes. It reads the parts' digests page by page, so
    /// it sees concurrent writes as a listing does.
    /// </summary>
    ulong[] Sixteenths(int partition, TreeParts parts);

    /// <summary>Lists entries in <see cref="EntryStamp.Order"/>; fewer than the limit only at the end.</summary>
    /// <param name="buckets">Ascending.</param>
    /// <param name="after">The last key of the previous page; null for the first page.</param>
    /// <param name="depth">Above 0, the buckets are the numbers of <see cref="TreeParts"/> of that depth.</param>
    IReadOnlyList<EntryStamp> List(int partition, IReadOnlyList<int> buckets, Key? after, int limit, int depth = 0);

    /// <summary>The digest of the key's last write; null if there is none. It answers even during the build.</summary>
    EntryStamp? DigestOf(Key key);

    /// <summary>The digests of the first rows known to be damaged, in <see cref="EntryStamp.Order"/>.</summary>
    IReadOnlyList<EntryStamp> Damaged(IReadOnlyList<int> partitions);

    /// <summary>Reads no digest. The first call begins to keep track of the tombstones' ages.</summary>
    /// <param name="step">How finely ages are counted; the same in every call.</param>
    /// <param name="cutoff">In Unix milliseconds, and a multiple of the step.</param>
    /// <param name="settled">The settled version of each partition.</param>
    DueTombstones SurveyTombstones(TimeSpan step, long cutoff, IReadOnlyList<Version> settled);

    /// <summary>Lists a run of a survey for its tombstones below <see cref="BranchRun.Below"/>.</summary>
    IReadOnlyList<EntryStamp> OldTombstones(BranchRun run);
}
