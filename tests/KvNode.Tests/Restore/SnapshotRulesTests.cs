using KvNode.History;
using KvNode.Restore;
using static KvNode.Tests.Restore.Restores;

namespace KvNode.Tests.Restore;

public sealed class SnapshotRulesTests
{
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
}
