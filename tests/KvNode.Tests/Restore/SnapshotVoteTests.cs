using KvNode.Restore;
using static KvNode.Tests.Restore.Restores;

namespace KvNode.Tests.Restore;

public sealed class SnapshotVoteTests
{
    private static readonly RingState Three = RingOf("abc", 3);

    /// <param name="founders">
    /// One letter for each, as in <see cref="RecordOf"/>. Also, <c>r</c> was emptied; <c>-</c> does not answer;
    /// <c>x</c> was removed.
    /// </param>
    [Theory]
    [InlineData("S", 3, "pass")]
    [InlineData("SSS", 3, "pass")]
    [InlineData("SS-", 3, "pass")]
    [InlineData("S--", 3, "wait")]
    [InlineData("Se-", 3, "wait")]
    [InlineData("SS---", 3, "wait")]
    [InlineData("A--", 3, "pass")]
    [InlineData("Sxx", 3, "pass")]
    [InlineData("SSe", 3, "pass")]
    [InlineData("SSr", 3, "pass")]
    [InlineData("SSSee", 3, "pass")]
    [InlineData("Aee", 3, "pass")]
    [InlineData("See", 3, "b:1, c:1 started without the snapshot S, which most founders must load")]
    [InlineData("Se", 3, "b:1 started without the snapshot S")]
    [InlineData("SSe", 1, "partitions of the snapshot S, because c:1 started without it")]
    [InlineData("SSx", 1, "because founders were removed")]
    [InlineData("MSe", 1, "pass")]
    [InlineData("AAe", 1, "without a backup of c:1")]
    [InlineData("ASx", 1, "without a backup of c:1")]
    [InlineData("AA-", 1, "pass")]
    [InlineData("SST", 3, "the snapshot S on a:1, b:1; the snapshot T on c:1. If the ring has not served yet, stop")]
    [InlineData("S-T", 3, "the snapshot S on a:1; the snapshot T on c:1")]
    [InlineData("SSB", 3, "the snapshot S on a:1, b:1; a node backup on c:1")]
    [InlineData("SSC", 3, "the clock of c:1 was ahead")]
    public void A_ring_belongs_to_the_snapshot_of_most_founders(string founders, int copies, string verdict)
    {
        var check = VoteOf(founders, copies).ResultFor("a:1");

        Assert.Contains(verdict, check.Objection ?? (check.IsPassed ? check.Loss?.ToString() ?? "pass" : "wait"));
        Assert.Equal((null, check.IsPassed), (check.FaultOfOthers, check.HasMajority));
    }

    /// <param name="founders">As above.</param>
    /// <param name="serving">The founders whose check passes.</param>
    [Theory]
    [InlineData("AAT", "ab", "c:1")]
    [InlineData("AAC", "ab", "c:1")]
    [InlineData("AAB", "ab", "c:1")]
    [InlineData("AST", "ab", "c:1")]
    [InlineData("TAA", "bc", "a:1")]
    [InlineData("AAAeT", "abcd", "e:1")]
    [InlineData("AAACT", "abc", "e:1, d:1")]
    public void Once_a_snapshot_is_approved_only_the_founders_at_fault_refuse_and_nobody_merges(
        string founders, string serving, string atFault)
    {
        var vote = VoteOf(founders, copies: 3);

        foreach (var node in "abcde"[..founders.Length])
        {
            var check = vote.ResultFor($"{node}:1");
            Assert.Equal((serving.Contains(node), serving.Contains(node)), (check.IsPassed, check.HasMajority));
            Assert.Contains(
                $"The ring was founded from the snapshot S. Stop {atFault}, move",
                check.IsPassed ? check.FaultOfOthers : check.Objection);
        }
    }

    [Fact]
    public void An_approved_founder_goes_on_if_ring_time_is_behind_what_it_has_skipped()
    {
        var approved = RecordOf('a', 'C', Three, 3) with { Voters = VotersOf("ab", Three) };

        var check = Vote(Three, new() { ["a:1"] = approved });

        Assert.Equal((true, null), (check.IsPassed, check.FaultOfOthers));
    }

    [Fact]
    public void Two_approved_snapshots_stop_both_sides()
    {
        var rival = RecordOf('c', 'T', Three, 3) with { Voters = VotersOf("bc", Three) };
        var answers =
            new Dictionary<string, RestoreRecord?> { ["a:1"] = RecordOf('a', 'A', Three, 3), ["c:1"] = rival };

        Assert.All(answers.Keys, node => Assert.False(new SnapshotVote(Three, answers, Now).ResultFor(node).IsPassed));
    }

    [Fact]
    public void An_approved_ring_closes_what_no_founder_has_loaded_and_so_does_a_founder_that_merges_later()
    {
        var ring = RingOf("abc", 1);
        var answers = new Dictionary<string, RestoreRecord?>
        {
            ["a:1"] = RecordOf('a', 'A', ring, 1),
            ["b:1"] = RecordOf('b', 'A', ring, 1),
            ["c:1"] = RecordOf('c', 'e', ring, 1),
        };

        var loss = Vote(ring, answers).Loss!;
        answers["a:1"] = answers["a:1"]! with { IsMerged = true, Loss = loss };

        Assert.Equal(SnapshotRules.ShareOf(ring, "c:1", copies: 1).Partitions.Order(), loss.Closed.Order());
        Assert.Same(loss, Vote(ring, answers).Loss);
    }

    [Fact]
    public void An_approval_is_inherited_with_its_voters_and_falls_with_any_of_them()
    {
        var believed = Three.FoundedAt(5);
        var answers = new Dictionary<string, RestoreRecord?>
        {
            ["a:1"] = new(LoadOf('a', Three)),
            ["c:1"] = new(LoadOf('c', Three)),
        };
        var approved = answers["c:1"]! with { Voters = Vote(believed, answers).Voters };
        answers = new() { ["b:1"] = new(LoadOf('b', Three)), ["c:1"] = approved };
        var older = believed.With(believed.Find("a:1")! with { First = 1 });
        var emptiedLater = believed.With(believed.Find("a:1")!.Renew(9));

        Assert.Equal(VotersOf("ac", believed), Vote(emptiedLater, answers).Voters!);
        Assert.Equal(LoadState.Usable, SnapshotRules.StateOf(approved, emptiedLater, "c:1"));
        Assert.False(Vote(older, answers).IsPassed);
        Assert.Equal(LoadState.StaleWithWrites, SnapshotRules.StateOf(approved, older, "c:1"));
    }

    [Fact]
    public void Founders_that_differ_in_allowing_lower_tokens_refuse_each_other()
    {
        var load = LoadOf('b', Three);
        var lower = load.Snapshot! with { Version = SnapshotRules.LowVersionOf("S").Value };
        var answers = new Dictionary<string, RestoreRecord?>
        {
            ["a:1"] = new(LoadOf('a', Three)),
            ["b:1"] = new(load with { Snapshot = lower }),
        };

        Assert.Contains("S with --allow-lower-tokens on b:1", Vote(Three, answers).Objection);
    }

    private static BackupCheck Vote(RingState ring, Dictionary<string, RestoreRecord?> answers) =>
        new SnapshotVote(ring, answers, Now).ResultFor(answers.Keys.First());

    private static SnapshotVote VoteOf(string founders, int copies)
    {
        var names = "abcde"[..founders.Length];
        var ring = RingOf(names, copies);
        var answers = new Dictionary<string, RestoreRecord?>();
        foreach (var (node, kind) in names.Zip(founders))
        {
            if (kind is not ('-' or 'x'))
                answers[$"{node}:1"] = RecordOf(node, kind, ring, copies);
            if (kind == 'r')
                ring = ring.Emptied(node);
            if (kind == 'x')
                ring = ring.With(ring.Find($"{node}:1")! with { IsDead = true });
        }

        return new SnapshotVote(ring, answers, Now);
    }
}
