using KvMessages;
using KvMessages.Repair;
using KvNode.Storage;
using KvNode.Storage.State;
using KvNode.Storage.Trees;
using static KvNode.Tests.Storage.Samples;

namespace KvNode.Tests.Storage.Trees;

/// <summary>What an index knows of its tombstones, and how many digests it reads for that.</summary>
public sealed class TombstoneCensusTests
{
    private const int Step = 10;

    private readonly CountedStore _store = new();
    private readonly DigestIndex _index;

    public TombstoneCensusTests()
    {
        _index = new DigestIndex(_store, new MemoryTable(), syncJournal: () => { });
        Assert.True(_index.Build(rows: 1));
    }

    [Fact]
    public void A_collection_reads_only_the_branches_that_have_tombstones_to_purge()
    {
        _index.Enqueue([.. Enumerable.Range(0, 20_000).Select(number => Put($"live/{number}", 1))]);
        Assert.Empty(Survey(cutoff: 0, settled: 0).Due);
        _index.Enqueue([.. Enumerable.Range(0, 1_000).Select(number => Tombstone($"young/{number}", 50))]);
        _index.Enqueue([Tombstone("old", 5)]);

        Assert.Equal(["old"], Collect(cutoff: 20, settled: 10));

        Assert.InRange(_store.Listed, 1, 20);
        Assert.Empty(Survey(cutoff: 50, settled: 50).Due);
    }

    [Fact]
    public void Tombstones_from_before_the_start_are_counted_by_one_listing()
    {
        _index.Enqueue([Tombstone("a", 5), Tombstone("b", 15), Tombstone("c", 25), Put("d", 5)]);

        Assert.Empty(Collect(cutoff: 20, settled: 0));

        var survey = Survey(cutoff: 20, settled: 0);
        Assert.Equal((0, 2L, 2L), (survey.Due.Count, survey.Backlog, survey.Unsettled));
        Assert.Equal(3, Survey(cutoff: 30, settled: 0).Backlog);
    }

    [Fact]
    public void A_value_that_expires_below_the_settled_version_is_collected_although_that_does_not_rise()
    {
        _index.Enqueue([Put("a", 5), Tombstone("b", 5)]);
        Assert.Equal(["b"], Collect(cutoff: 20, settled: 10));

        _index.Enqueue([Tombstone("a", 5)]);

        Assert.Equal(["a"], Collect(cutoff: 20, settled: 10));
    }

    [Fact]
    public void A_tombstone_whose_purge_has_failed_stays_due_but_waits_for_no_repair()
    {
        _index.Enqueue([Tombstone("a", 5)]);
        _index.OldTombstones(Assert.Single(Survey(cutoff: 20, settled: 10).Due));

        var survey = Survey(cutoff: 20, settled: 10);

        Assert.Equal((1, 1L, 0L), (survey.Due.Count, survey.Backlog, survey.Unsettled));
    }

    [Fact]
    public void A_listing_that_fails_counts_nothing_twice()
    {
        var census = new TombstoneCensus(Step, _ => new TreeRoot(1, Entries: 1, Tombstones: 1, Bytes: 1));
        var digest = EntryStamp.Of(Tombstone("a", 5));
        var branch = TreeBranch.NumberOf(digest.Key.Hash);
        var run = new BranchRun(digest.Key.Partition, branch, branch, Version.None);

        Assert.Throws<EntryTableException>(() => census.Recount(run, Failing()));
        census.Recount(run, [digest]);

        Assert.Equal(1, census.Survey(cutoff: 10, new Version[Key.Partitions]).Backlog);

        IEnumerable<EntryStamp> Failing()
        {
            yield return digest;
            throw new EntryTableException("the disk is gone");
        }
    }

    [Fact]
    public void A_clock_that_was_far_ahead_leaves_no_wrong_count()
    {
        _index.Enqueue([Tombstone("a", 5), Tombstone("b", 25)]);
        Collect(cutoff: 1_000, settled: 0);

        Collect(cutoff: 20, settled: 0);

        Assert.Equal(1, Survey(cutoff: 20, settled: 0).Backlog);
    }

    [Fact]
    public void A_branch_of_several_pages_is_listed_whole()
    {
        var keys = Enumerable.Range(0, int.MaxValue).Select(number => $"{number}")
            .Where(key => Key.Of(key).Partition == 0).Take(1_100).ToList();
        _index.Enqueue([.. keys.Select(key => Tombstone(key, 5))]);
        Survey(cutoff: 10, settled: 10);

        var found = _index.OldTombstones(new BranchRun(0, 0, TreeBranch.PerTree - 1, Version.Of(10, 0, 0)));

        Assert.Equal(keys.Order(), found.Select(digest => digest.Key.ToString()).Order());
    }

    [Fact]
    public void Counts_and_collections_agree_with_a_scan_whatever_is_written()
    {
        var random = new Random(1);
        var rows = new Dictionary<string, Entry>();
        for (var now = 100; now < 500; now += Step)
        {
            for (var write = 0; write < 500; write++)
            {
                var key = $"{random.Next(3_000)}";
                var version = now - random.Next(80);
                rows[key] = random.Next(3) == 0 ? Put(key, version) : Tombstone(key, version);
                _index.Enqueue([rows[key]]);
            }

            var (cutoff, settled) = (now - 30, now - 30 - random.Next(30));
            var old = TombstonesBelow(settled);
            Assert.InRange(Survey(cutoff, settled).Unsettled, 0, TombstonesBelow(cutoff).Count - old.Count);
            Assert.Equal(old.Order(), Collect(cutoff, settled).Order());
            old.ForEach(key => rows.Remove(key));

            var survey = Survey(cutoff, settled);
            var left = (long)TombstonesBelow(cutoff).Count;
            Assert.Equal((0, left, left), (survey.Due.Count, survey.Backlog, survey.Unsettled));
        }

        List<string> TombstonesBelow(long time) => rows
            .Where(row => row.Value.IsTombstone && row.Value.Version.Milliseconds < time)
            .Select(row => row.Key).ToList();
    }

    private DueTombstones Survey(long cutoff, long settled) => _index.SurveyTombstones(
        TimeSpan.FromMilliseconds(Step), cutoff, [.. Enumerable.Repeat(Version.Of(settled, 0, 0), Key.Partitions)]);

    private List<string> Collect(long cutoff, long settled)
    {
        var old = Survey(cutoff, settled).Due.SelectMany(_index.OldTombstones).ToList();
        _index.Enqueue(old.ConvertAll(digest => Entry.Purge(digest.Key, digest.Version)));
        return old.ConvertAll(digest => digest.Key.ToString());
    }

    private sealed class CountedStore : IDigestStore
    {
        private readonly MemoryDigests _inner = new();

        public int Listed { get; private set; }

        public int BatchSize => _inner.BatchSize;

        public bool NeedsJournalSync => false;

        public void Enqueue(IReadOnlyList<Entry> entries) => _inner.Enqueue(entries);

        public void Drain(Action<ArraySegment<EntryStamp>> fold) => _inner.Drain(fold);

        public Key? ReadPosition() => _inner.ReadPosition();

        public void WritePosition(Key? next) => _inner.WritePosition(next);

        public IReadOnlyList<TreeBranch> ReadBranches() => _inner.ReadBranches();

        public EntryStamp[] Find(IReadOnlyList<EntryStamp> digests) => _inner.Find(digests);

        public void Write(IReadOnlyList<EntryStamp> digests, IReadOnlyList<TreeBranch> branches) =>
            _inner.Write(digests, branches);

        public IReadOnlyList<EntryStamp> List(DigestRange range, int limit)
        {
            var page = _inner.List(range, limit);
            Listed += page.Count;
            return page;
        }
    }
}
