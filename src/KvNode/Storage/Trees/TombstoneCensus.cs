using KvMessages.Repair;
using KvNode.Storage.State;

namespace KvNode.Storage.Trees;

/// <summary>
/// Knows how old the tombstones of an index are, and which branches have some that may go. The stored trees only count
/// them, so a branch that has any is listed once. From then on the folds keep its tally true, and it is listed only for
/// a collection.
/// </summary>
internal sealed class TombstoneCensus
{
    private const int Branches = Key.Partitions * TreeBranch.PerTree;

    /// <summary>Reading this many digests costs about as much as beginning another listing.</summary>
    private const int SmallRun = 256;

    private readonly long _step;
    private readonly Func<int, TreeRoot> _totals;

    /// <summary>Null for a branch whose tombstones have not been counted.</summary>
    private readonly Tally?[] _tallies = new Tally?[Branches];

    /// <summary>The tombstones from the cutoff on, by the time at which their step begins.</summary>
    private readonly Dictionary<long, long> _young = [];

    private long _backlog;

    /// <param name="step">Ages are counted in steps of this many milliseconds.</param>
    /// <param name="totals">The present counts of a branch.</param>
    public TombstoneCensus(long step, Func<int, TreeRoot> totals)
    {
        _step = step;
        _totals = totals;
        for (var branch = 0; branch < Branches; branch++)
            _tallies[branch] = totals(branch).Tombstones == 0 ? Tally.Empty(Version.None) : null;
    }

    /// <summary>The latest survey's cutoff. It cannot fall, since the ages below it are forgotten.</summary>
    public long Cutoff { get; private set; }

    /// <summary>Takes note of a folded digest.</summary>
    public void Replace(EntryStamp former, EntryStamp digest)
    {
        Count(former, -1);
        Count(digest, 1);
    }

    /// <param name="cutoff">In Unix milliseconds: a multiple of the step, and at least <see cref="Cutoff"/>.</param>
    /// <param name="settled">The settled version of each partition.</param>
    public DueTombstones Survey(long cutoff, IReadOnlyList<Version> settled)
    {
        Cutoff = cutoff;
        foreach (var (start, count) in _young.Where(step => step.Key < cutoff).ToList())
        {
            _young.Remove(start);
            _backlog += count;
        }

        var due = new List<BranchRun>();
        var mayGo = 0L;
        for (var branch = 0; branch < Branches; branch++)
        {
            var tally = _tallies[branch];
            var below = settled[branch / TreeBranch.PerTree];
            if (tally is { Old: 0 } known && known.Oldest >= below)
                continue;
            Extend(due, branch, below);
            mayGo += tally?.Oldest < below ? _totals(branch).Tombstones : tally?.Old ?? 0;
        }

        return new DueTombstones(due, _backlog, Math.Max(0, _backlog - mayGo));
    }

    /// <summary>Returns the run's tombstones below <see cref="BranchRun.Below"/>.</summary>
    /// <param name="digests">All of the run, with no fold in between. If the listing throws, nothing changes.</param>
    public List<EntryStamp> Recount(BranchRun run, IEnumerable<EntryStamp> digests)
    {
        var old = new List<EntryStamp>();
        var uncounted = new Dictionary<long, long>();
        var tallies = new Tally?[run.Last - run.First + 1];
        Array.Fill(tallies, Tally.Empty(run.Below));
        foreach (var digest in digests.Where(digest => digest.IsTombstone))
        {
            var branch = TreeBranch.NumberOf(digest.Key.Hash);
            var start = StepOf(digest.Version);
            tallies[branch - run.First] = tallies[branch - run.First]?.With(digest.Version, 1);
            if (_tallies[branch] is null)
                uncounted[start] = uncounted.GetValueOrDefault(start) + 1;
            if (digest.Version < run.Below)
                old.Add(digest);
        }

        tallies.CopyTo(_tallies, run.First);
        foreach (var (start, count) in uncounted)
            CountAge(start, count);
        return old;
    }

    private void Extend(List<BranchRun> runs, int branch, Version below)
    {
        var partition = branch / TreeBranch.PerTree;
        if (runs is [.., var run] && run.Partition == partition && AreSmall(run.First, branch))
            runs[^1] = run with { Last = branch };
        else
            runs.Add(new BranchRun(partition, branch, branch, below));
    }

    private bool AreSmall(int first, int last) =>
        Enumerable.Range(first, last - first + 1).Sum(branch => _totals(branch).Entries) <= SmallRun;

    private void Count(EntryStamp digest, int sign)
    {
        var branch = TreeBranch.NumberOf(digest.Key.Hash);
        if (!digest.IsTombstone || _tallies[branch] is not { } tally)
            return;
        _tallies[branch] = tally.With(digest.Version, sign);
        CountAge(StepOf(digest.Version), sign);
    }

    private void CountAge(long start, long count)
    {
        if (start < Cutoff)
            _backlog += count;
        else
            _young[start] = _young.GetValueOrDefault(start) + count;
    }

    private long StepOf(Version version) => version.Milliseconds - (version.Milliseconds % _step);

    /// <summary>The tombstones of one branch.</summary>
    /// <param name="Below">The settled version at its last listing.</param>
    /// <param name="Old">How many are below that version.</param>
    /// <param name="Oldest">None of the others is older. It may be one that is gone, which costs a listing.</param>
    private readonly record struct Tally(Version Below, long Old, Version Oldest)
    {
        public static Tally Empty(Version below) => new(below, 0, new Version(ulong.MaxValue));

        public Tally With(Version version, int sign) =>
            version < Below ? this with { Old = Old + sign }
            : sign > 0 && version < Oldest ? this with { Oldest = version }
            : this;
    }
}
