using System.Collections.Concurrent;
using KvMessages.Repair;
using KvNode.Storage.State;

namespace KvNode.Storage.Trees;

/// <summary>
/// A state's index; read this file first. Applying an entry only queues its digest. Each flush and each request folds
/// the queue into the stored digests and trees, in hash order. A fold compares with the stored digests, so repeating it
/// after a failure or a crash is safe.
/// </summary>
/// <remarks>
/// Rows that the build cannot read count as absent, so a repair replaces them, but only if all owners take part: a
/// missing owner may have the only other copy of the row's last write. A row that is damaged later keeps its digest,
/// and an exchange that needs its entry fails unless another copy has that entry or a newer one. A damaged RocksDB
/// block stays until the state is salvaged.
/// </remarks>
/// <param name="table">Scanned by the build. It has every entry before that is queued.</param>
/// <param name="syncJournal">Called before each write, if <see cref="IDigestStore.NeedsJournalSync"/>.</param>
internal sealed class DigestIndex(IDigestStore store, IEntryTable table, Action syncJournal) : IEntryIndex
{
    public static readonly Key FirstKey = Key.FromUtf8([0]);

    /// <summary>The most damaged rows that wait for a repair. The next scrub reports the others again.</summary>
    private const int MaxSuspects = 10_000;

    /// <summary>The most suspects that are read again for one request, while folds wait.</summary>
    private const int CheckedAtOnce = 256;

    /// <summary>The digests that are hashed at a time, while folds wait.</summary>
    private const int HashedAtOnce = 2_048;

    private readonly ConcurrentDictionary<Key, bool> _suspects = new();

    /// <summary>Guards the store and the trees. The journal never takes it.</summary>
    private readonly Lock _gate = new();

    /// <summary>Null until first used, and after a failed write, whose outcome only the store knows.</summary>
    private HashTrees? _trees;

    private volatile bool _isBuilt;

    /// <summary>Lets requests fail at once, instead of waiting for a page of the build.</summary>
    private volatile bool _isBuilding;

    private HashTrees Trees => _trees ??= new HashTrees(store.ReadBranches());

    public TreeRoot Root(int partition) => Answer(() => Trees.Root(partition));

    public ulong[] Leaves(int partition) => Answer(() => Trees.Leaves(partition));

    public ulong[] Sixteenths(int partition, TreeParts parts)
    {
        var hashes = new ulong[parts.Numbers.Length * TreeParts.Sixteenths];
        Key? after = null;
        do
        {
            var page = List(partition, parts.Numbers, after, HashedAtOnce, parts.Depth);
            foreach (var digest in page)
                hashes[parts.SixteenthOf(digest.Key)] ^= DigestRow.HashOf(digest);
            after = page.Count == HashedAtOnce ? page[^1].Key : null;
        }
        while (after is not null);
        return hashes;
    }

    public IReadOnlyList<EntryStamp> List(
        int partition, IReadOnlyList<int> buckets, Key? after, int limit, int depth = 0) =>
        Answer(() =>
        {
            var page = new List<EntryStamp>();
            foreach (var range in DigestRange.Of(partition, buckets, after, depth).TakeWhile(_ => page.Count < limit))
                page.AddRange(store.List(range, limit - page.Count));
            return page;
        });

    public DueTombstones SurveyTombstones(TimeSpan step, long cutoff, IReadOnlyList<Version> settled) => Answer(() =>
    {
        // The cutoff falls when a clock is put right, and all tombstones are then counted again.
        if (Trees.Census is not { } census || cutoff < census.Cutoff)
            Trees.Census = census = new TombstoneCensus((long)step.TotalMilliseconds, Trees.Totals);
        return census.Survey(cutoff, settled);
    });

    /// <remarks>A failed fold drops the census with the trees. The next survey then finds the run again.</remarks>
    public IReadOnlyList<EntryStamp> OldTombstones(BranchRun run) =>
        Answer(() => Trees.Census?.Recount(run, DigestsOf(run)) ?? []);

    public IReadOnlyList<EntryStamp> Damaged(IReadOnlyList<int> partitions)
    {
        Key[] keys = [.. _suspects.Keys.Where(key => partitions.Contains(key.Partition)).Order(EntryStamp.Order)];
        return keys.Length == 0 ? [] : Answer(() => Recheck([.. keys.Take(CheckedAtOnce)]));
    }

    public EntryStamp? DigestOf(Key key)
    {
        lock (_gate)
        {
            store.Drain(Fold);
            var digest = store.Find([DigestRow.Absent(key)])[0];
            return digest.Version == Version.None ? null : digest;
        }
    }

    /// <inheritdoc cref="IDigestStore.Enqueue"/>
    public void Enqueue(IReadOnlyList<Entry> entries) => store.Enqueue(entries);

    /// <summary>Notes that a row was found damaged. Its digest stays, as the record of what the row held.</summary>
    public void Suspect(Key key)
    {
        if (_suspects.Count < MaxSuspects)
            _suspects[key] = true;
    }

    /// <summary>Folds everything that is queued.</summary>
    /// <exception cref="EntryTableException">The rest stays queued.</exception>
    public void CatchUp()
    {
        lock (_gate)
            store.Drain(Fold);
    }

    /// <summary>Repeats a failed read of the store, which serves one thread at a time.</summary>
    public void Repeat(Action read)
    {
        lock (_gate)
            read();
    }

    /// <summary>
    /// Indexes the next page of the table. No fold runs meanwhile, so a write that the scan misses is folded later.
    /// </summary>
    /// <returns>True if the index is complete.</returns>
    /// <exception cref="EntryTableException">The page has to be tried again.</exception>
    public bool Build(int rows)
    {
        lock (_gate)
        {
            if (store.ReadPosition() is not { } from)
            {
                _isBuilding = false;
                return true;
            }

            var (digests, next) = DigestScan.Read(table, from, rows);
            Fold(digests);
            store.WritePosition(next);
            _isBuilding = next is not null;
            return next is null;
        }
    }

    private T Answer<T>(Func<T> read)
    {
        if (_isBuilding)
            throw NotBuilt();
        lock (_gate)
        {
            _isBuilt = _isBuilt || store.ReadPosition() is null;
            if (!_isBuilt)
                throw NotBuilt();
            store.Drain(Fold);
            return read();
        }
    }

    private IEnumerable<EntryStamp> DigestsOf(BranchRun run)
    {
        const int PageSize = 1024;
        var range = new DigestRange(TreeBranch.StartOf(run.First), After: null, TreeBranch.EndOf(run.Last));
        while (true)
        {
            var page = store.List(range, PageSize);
            foreach (var digest in page)
                yield return digest;
            if (page.Count < PageSize)
                yield break;
            range = range with { First = page[^1].Key.Hash, After = page[^1].Key };
        }
    }

    /// <summary>Forgets the suspects that are intact by now, or have no digest, and returns the others.</summary>
    private List<EntryStamp> Recheck(Key[] suspects)
    {
        var damaged = DigestScan.Damaged(table, suspects).Select(DigestRow.Absent).Chunk(store.BatchSize)
            .SelectMany(store.Find).Where(digest => digest.Version != Version.None).ToList();
        foreach (var key in suspects.Except(damaged.Select(digest => digest.Key)))
            _suspects.TryRemove(key, out _);
        return damaged;
    }

    private EntryTableException NotBuilt() => new($"the hash trees of {table.Place} are still being built");

    private void Fold(ArraySegment<EntryStamp> digests)
    {
        digests.AsSpan().Sort(static (left, right) => left.Key.Hash.CompareTo(right.Key.Hash));
        for (var start = 0; start < digests.Count; start += store.BatchSize)
            FoldBatch(digests.Slice(start, Math.Min(store.BatchSize, digests.Count - start)));
    }

    private void FoldBatch(ArraySegment<EntryStamp> digests)
    {
        var trees = Trees;
        var former = store.Find(digests);
        var changed = new List<EntryStamp>(digests.Count);
        var branches = new List<TreeBranch>();
        _trees = null;
        for (var i = 0; i < digests.Count; i++)
        {
            if (former[i] == digests[i])
                continue;
            changed.Add(digests[i]);
            var branch = trees.Replace(former[i], digests[i]);
            if (branches.Count == 0 || branches[^1] != branch)
                branches.Add(branch);
        }

        if (changed.Count > 0)
        {
            if (store.NeedsJournalSync)
                syncJournal();
            store.Write(changed, branches);
        }

        _trees = trees;
    }
}
