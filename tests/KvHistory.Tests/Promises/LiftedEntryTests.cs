using static KvHistory.Tests.Ops;

namespace KvHistory.Tests.Promises;

/// <summary>Clients see the tag of a lifted entry, and replicas order it by its ballot.</summary>
public sealed class LiftedEntryTests
{
    private static readonly Operation First = Put("a", 0, 1) with { Version = 1 };

    private static readonly ReplicaEntry Lifted = new(9, "a") { LiftedFrom = 1 };

    [Fact]
    public void It_is_a_copy_of_its_own_write_but_not_of_a_later_one()
    {
        var later = Put("b", 2, 3) with { Version = 2 };

        Assert.Empty(Durability.Objections([First], Holding(Lifted), Snapshots.ReplicasOf));
        Assert.Single(Durability.Objections([First, later], Holding(Lifted), Snapshots.ReplicasOf));
    }

    [Theory]
    [InlineData(1, 1)]
    [InlineData(9, 1)]
    [InlineData(5, 0)]
    public void Its_tag_and_its_ballot_belong_to_no_other_value(ulong version, int objections) => Assert.Equal(
        objections, UniqueVersions.Objections([Put("b", 2, 3) with { Version = version }], Holding(Lifted)).Count);

    [Fact]
    public void Its_tombstone_keeps_the_tag()
    {
        var brief = Lifted with { ExpiresAt = 5 };
        var before = Holding(brief)[0] with { At = 0 };

        Assert.Empty(ReplicaOrder.Objections([before, Holding(brief.AsOf(5))[0]]));
        Assert.Single(ReplicaOrder.Objections([before, Holding(new ReplicaEntry(9, Value: null))[0]]));
    }

    private static ReplicaSnapshot[] Holding(ReplicaEntry entry) =>
    [
        .. Enumerable.Range(0, 3)
            .Select(node => new ReplicaSnapshot(node, 100, new Dictionary<string, ReplicaEntry> { ["k"] = entry })),
    ];
}
