using static KvHistory.Tests.Ops;

namespace KvHistory.Tests.Promises;

/// <summary>Ranges from 10 to 20 over the keys "a" to "d"; clocks show the time of the operations.</summary>
public sealed class RangeTests
{
    private static readonly Operation[] Known =
    [
        PutTo("a", 1), PutTo("b", 2) with { Ack = 3 }, PutTo("c", 3), PutTo("b", 1) with { Start = 0, Value = "old" },
        PutTo("d", 4) with { Start = 12, End = 13 },
    ];

    public static TheoryData<string, RangeRead, Operation[]> Good => new()
    {
        { "all of it", Cluster(("a", 1), ("b", 2), ("c", 3)), Known },
        { "something newer", Cluster(("a", 9), ("b", 2), ("c", 3), ("d", 4)), Known },
        { "no more than the limit", Cluster(("a", 1), ("b", 2)) with { Limit = 2 }, Known },
        { "what lies within", Cluster(("b", 2)) with { FirstKey = "b", EndKey = "c" }, Known },
        { "broken off", Cluster(("b", 1)) with { Outcome = RangeOutcome.Broken }, Known },
        { "left early", Cluster(("a", 1)) with { Outcome = RangeOutcome.Left }, Known },
        { "deleted", Cluster(("b", 2), ("c", 3)), [.. Known, DeleteOf("a", 5)] },
        { "perhaps deleted", Cluster(("b", 2), ("c", 3)), [.. Known, DeleteOf("a", null)] },
        { "expired", Cluster(("a", 1)), [PutTo("a", 1), PutTo("b", 2) with { ExpiresAt = 20 }] },
        { "a node's own has a refused attempt", Own(("a", 1)), [PutTo("a", 1) with { Outcome = Outcome.Refused }] },
        { "a node's own has what all replicas had", Own(("b", 2)), Known },
        { "keys of other nodes are not there", Own(), [PutTo("alien", 1) with { Ack = 3 }] },
    };

    public static TheoryData<string, RangeRead, Operation[]> Bad => new()
    {
        { "a key is missing", Cluster(("a", 1), ("b", 2)), Known },
        { "a key is older", Cluster(("a", 1), ("b", 1), ("c", 3)), Known },
        { "the limit was not reached", Cluster(("a", 1), ("b", 2)) with { Limit = 3 }, Known },
        { "a key before the limit is missing", Cluster(("a", 1), ("c", 3)) with { Limit = 2 }, Known },
        { "beyond the limit", Cluster(("a", 1), ("b", 2), ("c", 3)) with { Limit = 2 }, Known },
        { "twice", Cluster(("a", 1), ("a", 1)), [] },
        { "out of order", Cluster(("b", 1), ("a", 1)) with { Outcome = RangeOutcome.Broken }, [] },
        { "before the first key", Cluster(("a", 1)) with { FirstKey = "b" }, [] },
        { "after the last key", Cluster(("b", 1)) with { EndKey = "b" }, [] },
        { "the deletion is older", Cluster(("b", 2), ("c", 3)), [.. Known, DeleteOf("a", 0)] },
        { "not expired yet", Cluster(("a", 1)), [PutTo("a", 1), PutTo("b", 2) with { ExpiresAt = 21 }] },
        { "a refused attempt", Cluster(("a", 1)), [PutTo("a", 1) with { Outcome = Outcome.Refused }] },
        { "a node lacks what all replicas had", Own(("a", 1)), Known },
    };

    [Theory]
    [MemberData(nameof(Good))]
    public void A_range_that_misses_nothing_is_fine(string what, RangeRead range, Operation[] operations) =>
        Assert.True(Ranges.Objections([range], operations, Snapshots.ReplicasOf) is [], what);

    [Theory]
    [MemberData(nameof(Bad))]
    public void What_a_range_should_not_show_or_miss_is_found(string what, RangeRead range, Operation[] operations) =>
        Assert.True(Ranges.Objections([range], operations, Snapshots.ReplicasOf) is [_], what);

    [Fact]
    public void What_it_shows_are_reads()
    {
        Operation[] reads = [.. Cluster(("a", 1), ("c", 3)).Reads];
        Assert.Single(KnownReads.Objections([Known[0], .. reads]));
        Assert.Single(UniqueVersions.Objections([Known[0] with { Value = "other" }, .. reads], []));
        Assert.Single(Expiry.Objections([PutTo("a", 1) with { ExpiresAt = 30 }, .. reads]));
    }

    [Fact]
    public void A_folder_is_shown_once_and_for_its_first_key_that_has_a_value()
    {
        Operation[] known = [PutTo("a/1", 1), DeleteOf("a/1", 2), PutTo("a/2", 3), PutTo("a/3", 4)];

        Assert.Empty(ObjectionsTo(("a/2", 3)));
        Assert.NotEmpty(ObjectionsTo());
        Assert.NotEmpty(ObjectionsTo(("a/1", 1)));
        Assert.NotEmpty(ObjectionsTo(("a/1", 2)));
        Assert.NotEmpty(ObjectionsTo(("a/2", 3), ("a/3", 4)));

        IReadOnlyList<string> ObjectionsTo(params (string Key, ulong Version)[] shown) =>
            Ranges.Objections([Cluster(shown) with { Delimiter = "/" }], known, _ => []);
    }

    private static RangeRead Cluster(params (string Key, ulong Version)[] entries) => new()
    {
        Client = 1,
        Node = 1,
        IsCluster = true,
        FirstKey = "a",
        Outcome = RangeOutcome.Complete,
        Start = 10,
        End = 20,
        Clocks = new ClockReadings(10, 20),
        Items = [.. entries.Select(entry => new RangeItem(entry.Key, $"{entry.Key}{entry.Version}", entry.Version))],
    };

    private static RangeRead Own(params (string Key, ulong Version)[] entries) =>
        Cluster(entries) with { IsCluster = false };

    private static Operation PutTo(string key, ulong version) =>
        Put($"{key}{version}", 0, 1) with { Key = key, Version = version };

    private static Operation DeleteOf(string key, ulong? version) =>
        Delete(2, 3, version is null ? Outcome.Unknown : Outcome.Acknowledged) with { Key = key, Version = version };
}
