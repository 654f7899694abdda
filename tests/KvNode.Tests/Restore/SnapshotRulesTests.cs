using KvNode.History;
using KvNode.Restore;
using static KvNode.Tests.Restore.Restores;

namespace KvNode.Tests.Restore;

public sealed class SnapshotRulesTests
{
    private const long Now = 5000;

    private static readonly RingState Configured = RingState.Of("a:1", "b:1", "c:1");
    private static readonly RingState Three = RingOf("abc", 3);

    private static readonly Dictionary<string, RingState?> Found = new()
    {
        ["nothing"] = null,
        ["the ring, which waits for this founder"] = Started("bc"),
        ["the ring, which has seen this founder"] = Started("ab"),
        ["the ring, a month later"] = Three,
        ["the ring, which has given this founder up"] = Started("bc").With(Configured.Nodes[0] with { IsDead = true }),
        ["a founder with other peers"] = RingState.Of("b:1", "x:1"),
        ["a ring that this node has joined"] = RingOf("abx", 3),
        ["a ring of strangers"] = RingOf("bcx", 3),
    };

    [Theory]
    [InlineData("nothing", false, "Load")]
    [InlineData("the ring, which waits for this founder", false, "Load")]
    [InlineData("a founder with other peers", false, "Load")]
    [InlineData("the ring, which has seen this founder", false, "StartEmpty")]
    [InlineData("the ring, a month later", false, "StartEmpty")]
    [InlineData("the ring, which has given this founder up", false, "StartEmpty")]
    [InlineData("a ring that this node has joined", false, "StartEmpty")]
    [InlineData("a ring of strangers", false, "Refuse")]
    [InlineData("a ring of strangers", true, "StartEmpty")]
    public void A_founder_loads_only_for_a_ring_that_has_never_seen_it(string found, bool joins, string choice) =>
        Assert.Equal(choice, $"{SnapshotRules.Choose(Configured, "a:1", Found[found], joins)}");

    [Fact]
    public void The_version_is_above_the_snapshot_and_below_the_next_millisecond()
    {
        var version = SnapshotRules.VersionOf(lastWrite: 1000);

        Assert.True(version > Version.Of(1000, Version.MaxField, Version.MaxField));
        Assert.True(version < Version.Of(1002, 0, 0));
    }

    [Fact]
    public void Each_snapshot_has_a_low_version_of_its_own_in_1970()
    {
        var versions = Enumerable.Range(0, 1000)
            .Select(number => SnapshotRules.LowVersionOf($"20270104T020000.120Z-{number:x6}")).ToHashSet();

        Assert.Equal(1000, versions.Count);
        Assert.All(versions, low => Assert.Equal(1970, DateTimeOffset.FromUnixTimeMilliseconds(low.Milliseconds).Year));
    }

    /// <param name="founders">
    /// One letter for each: <c>S</c> and <c>T</c> have loaded those snapshots; <c>A</c> was admitted with the first and
    /// <c>M</c> has merged it; <c>C</c> has loaded it with a clock that was ahead; <c>B</c> has a backup; <c>e</c> is
    /// empty; <c>r</c> was emptied and has a backup; <c>-</c> does not answer; <c>x</c> was removed.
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
    [InlineData("SST", 3, "the snapshot S on a:1, b:1; the snapshot T on c:1. Stop all founders")]
    [InlineData("S-T", 3, "the snapshot S on a:1; the snapshot T on c:1")]
    [InlineData("AAT", 3, "The ring was founded from the snapshot S. Empty the data folder of each founder that is")]
    [InlineData("SSB", 3, "the snapshot S on a:1, b:1; a node backup on c:1")]
    [InlineData("SSC", 3, "the clock of c:1 was ahead")]
    public void A_ring_belongs_to_the_snapshot_of_most_founders(string founders, int copies, string verdict)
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

        var check = SnapshotRules.Check(ring, answers, Now);

        Assert.Contains(verdict, check.Objection ?? (check.IsPassed ? check.Loss?.ToString() ?? "pass" : "wait"));
    }

    [Fact]
    public void An_admitted_ring_closes_what_no_founder_has_loaded_and_so_does_a_founder_that_merges_later()
    {
        var ring = RingOf("abc", 1);
        var answers = new Dictionary<string, RestoreRecord?>
        {
            ["a:1"] = RecordOf('a', 'A', ring, 1),
            ["b:1"] = RecordOf('b', 'A', ring, 1),
            ["c:1"] = RecordOf('c', 'e', ring, 1),
        };

        var loss = SnapshotRules.Check(ring, answers, Now).Loss!;
        answers["a:1"] = answers["a:1"]! with { IsMerged = true, Loss = loss };

        Assert.Equal(SnapshotRules.ShareOf(ring, "c:1", copies: 1).Partitions.Order(), loss.Closed.Order());
        Assert.Same(loss, SnapshotRules.Check(ring, answers, Now).Loss);
    }

    [Fact]
    public void An_admission_is_inherited_with_its_voters_and_falls_with_any_of_them()
    {
        var believed = Three.FoundedAt(5);
        var answers = new Dictionary<string, RestoreRecord?>
        {
            ["a:1"] = new(LoadOf('a', Three)),
            ["c:1"] = new(LoadOf('c', Three)),
        };
        var admitted = answers["c:1"]! with { Voters = SnapshotRules.Check(believed, answers, Now).Voters };
        answers = new() { ["b:1"] = new(LoadOf('b', Three)), ["c:1"] = admitted };
        var older = believed.With(believed.Find("a:1")! with { First = 1 });
        var emptiedLater = believed.With(believed.Find("a:1")!.Renew(9));

        Assert.Equal(VotersOf("ac", believed), SnapshotRules.Check(emptiedLater, answers, Now).Voters!);
        Assert.Equal(LoadState.Usable, SnapshotRules.StateOf(admitted, emptiedLater, "c:1"));
        Assert.False(SnapshotRules.Check(older, answers, Now).IsPassed);
        Assert.Equal(LoadState.StaleWithWrites, SnapshotRules.StateOf(admitted, older, "c:1"));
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

        Assert.Contains("S with --allow-lower-tokens on b:1", SnapshotRules.Check(Three, answers, Now).Objection);
    }

    [Fact]
    public void A_merge_waits_for_an_empty_founder_to_hear_of_it_but_not_for_an_emptied_one()
    {
        var answers =
            new Dictionary<string, RestoreRecord?> { ["a:1"] = new(Backup: null), ["b:1"] = null, ["c:1"] = null };

        Assert.Equal(["b:1"], SnapshotRules.Unaware(Three.Emptied('c'), answers));
    }

    [Theory]
    [InlineData('S', false, "Usable")]
    [InlineData('S', true, "Stale")]
    [InlineData('A', true, "StaleWithWrites")]
    [InlineData('M', true, "Usable")]
    [InlineData('B', true, "Usable")]
    [InlineData('e', true, "Usable")]
    public void A_load_is_stale_in_a_ring_that_knows_an_earlier_folder(char kind, bool isEmptied, string state)
    {
        var ring = isEmptied ? Three.Emptied('a') : Three;

        Assert.Equal(state, $"{SnapshotRules.StateOf(RecordOf('a', kind, Three, 3), ring, "a:1")}");
    }

    [Fact]
    public void A_load_is_stale_on_a_node_that_joins()
    {
        var ring = RingOf("bcd", 3).With(new RingNode(7, "a:1", RingStatus.Joining, 5, 5));

        Assert.Equal(LoadState.Stale, SnapshotRules.StateOf(RecordOf('a', 'S', Three, 3), ring, "a:1"));
    }

    [Fact]
    public void An_earlier_release_sees_the_backup_of_another_ring_that_cannot_be_refilled()
    {
        var (one, other) = (LoadOf('a', Three), LoadOf('b', Three, id: "T"));
        var history = FolderHistory.Restored(new Lineage(one.Ring, one.Time) { IsSnapshot = true });

        Assert.NotNull(RestoreRules.WhyForeign([("a:1", one), ("b:1", other)]));
        Assert.NotNull(RestoreRules.WhyForeign([("a:1", one), ("b:1", BackupOf('b', Three))]));
        Assert.True(HistoryText.Read($"{history}".Replace(" snapshot", "")).Origin!.HasTransactions);
        Assert.Equal(history.Origin, HistoryText.Read($"{history}").Origin);
    }

    private static RingState Started(string nodes) =>
        Configured.WithEach(node => nodes.Contains(node.Address[0]) ? node.Renew(1) : node);

    private static RestoreRecord RecordOf(char node, char kind, RingState ring, int copies)
    {
        var load = LoadOf(node, ring, kind == 'T' ? "T" : "S", copies);
        return kind switch
        {
            'e' => new(Backup: null),
            'B' or 'r' => new(BackupOf(node, ring)),
            'C' => new(load with { Snapshot = load.Snapshot! with { SkippedUntil = Now + 1 } }),
            _ => new(load, IsMerged: kind == 'M') { Voters = kind is 'A' or 'M' ? VotersOf("ab", ring) : null },
        };
    }
}
