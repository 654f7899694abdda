using static KvHistory.Tests.Ops;

namespace KvHistory.Tests.Promises;

/// <summary>Where nothing else is said, clocks show the time of the operations.</summary>
public sealed class ExpiryTests
{
    /// <summary>Put at 0, gone at 50.</summary>
    private static readonly Operation Brief = Put("a", 0, 1) with { Version = 5, ExpiresAt = 50 };

    public static TheoryData<string, Operation[]> Good => new()
    {
        { "found before it has expired", [Brief, Found(Brief, 10)] },
        { "gone when it has expired", [Brief, Missed(50)] },
        { "the clock passed the expiry meanwhile", [Brief, Missed(45, latest: 55), Found(Brief, 45, latest: 55)] },
        { "the second node's clock is behind", [Brief, Missed(60), Found(Brief, 70, earliest: 20, latest: 21)] },
        { "swept by a node whose clock is ahead", [Brief, Missed(10, latest: 50)] },
        { "deleted before it has expired", [Brief, Delete(5, 6) with { Version = 6 }, Missed(10)] },
        { "perhaps deleted", [Brief, Delete(5, 6, Outcome.Unknown), Missed(10)] },
        { "being deleted", [Brief, Delete(9, 30) with { Version = 6 }, Missed(10)] },
        { "an open write may be newer and has expired", [Brief, Open("b", 5, expiresAt: 8), Missed(10)] },
        { "restamped, then expired", [Brief with { Ack = 1 }, Found(Brief with { Version = 7 }, 10), Missed(50)] },
        { "never written", [Brief, Missed(10) with { Start = 0, End = 0 }] },
        { "overwritten for ever", [Brief, Lasting(5), Found(Lasting(5), 90)] },
        { "below the quorum it may be missed", [Brief, Missed(10) with { Ack = 1 }] },
        { "without an answer nothing is known", [Brief, Missed(10) with { Outcome = Outcome.Unknown }] },
    };

    public static TheoryData<string, Operation[]> Bad => new()
    {
        { "found after it had expired", [Brief, Found(Brief, 50)] },
        { "also below the quorum", [Brief, Found(Brief, 50) with { Ack = 1 }] },
        { "missed before it has expired", [Brief, Missed(49)] },
        { "missed, though nothing can have been swept", [Brief, Missed(10, latest: 49)] },
        { "an overwrite without expiry is missed", [Brief, Lasting(5), Missed(90)] },
        { "the overwrite has the expiry of what was there", [Brief, Lasting(5), Found(Lasting(5), 20, expiresAt: 50)] },
        { "a read has made it live longer", [Brief, Found(Brief, 60, expiresAt: 80)] },
        { "the deletion was refused", [Brief, Delete(5, 6, Outcome.Refused), Missed(10)] },
        { "the deletion came later", [Brief, Missed(10), Delete(12, 13) with { Version = 6 }] },
        { "the deletion is older", [Delete(0, 9) with { Version = 4 }, Brief, Missed(10)] },
        {
            "a deletion that was seen is undone",
            [Brief, Delete(5, 20) with { Version = 6 }, Missed(10), Found(Brief, 15)]
        },
        {
            "an open write that was read is older",
            [Open("o", 0, expiresAt: 8), Found(Open("o", 0, 8) with { Version = 4 }, 1), Lasting(5), Missed(20)]
        },
    };

    [Theory]
    [MemberData(nameof(Good))]
    public void What_the_clocks_allow_is_fine(string what, Operation[] operations) =>
        Assert.True(Objections(operations) is [], what);

    [Theory]
    [MemberData(nameof(Bad))]
    public void What_no_clock_explains_is_found(string what, Operation[] operations) =>
        Assert.True(Objections(operations) is [_, ..], what);

    [Theory]
    [InlineData(1, 0)]
    [InlineData(2, 1)]
    public void Only_a_write_made_alone_may_be_restamped_over_a_newer_value_and_expire_unread(ulong counter, int count)
    {
        var lasting = Put("a", 0, 1) with { Version = 5 << 10 };
        var older = Put("b", 0, 3) with { Version = counter << 10, ExpiresAt = 50, Ack = 1 };

        Assert.Equal(count, Objections([lasting, older, Missed(60)]).Count);
    }

    [Fact]
    public void What_has_expired_at_the_end_is_not_lost()
    {
        Assert.Empty(LostWrites.Objections([Brief], [Missed(60)]));
        Assert.Single(LostWrites.Objections([Brief], [Missed(40)]));
        Assert.Single(LostWrites.Objections([Brief, Lasting(5)], [Missed(60)]));
    }

    [Fact]
    public void A_tombstone_has_the_version_of_the_value_that_has_expired()
    {
        var replicas = Snapshots.Of("k", (5, null), null, null);
        Assert.Empty(UniqueVersions.Objections([Brief], replicas));
        Assert.Single(UniqueVersions.Objections([Brief with { ExpiresAt = null }], replicas));
        Assert.Single(UniqueVersions.Objections([Brief, Brief with { Key = "l" }], replicas));
    }

    [Fact]
    public void Replicas_may_tombstone_only_what_expires()
    {
        ReplicaSnapshot Holding(long at, ReplicaEntry entry) =>
            new(0, at, new Dictionary<string, ReplicaEntry> { ["k"] = entry });
        var (value, tombstone) = (new ReplicaEntry(5, "a", ExpiresAt: 50), new ReplicaEntry(5, null));

        Assert.Empty(ReplicaOrder.Objections([Holding(1, value), Holding(2, tombstone)]));
        Assert.Single(ReplicaOrder.Objections([Holding(1, tombstone), Holding(2, value)]));
        Assert.Single(ReplicaOrder.Objections([Holding(1, value), Holding(2, value with { ExpiresAt = 60 })]));
        Assert.Equal(tombstone, Holding(1, value).AsOf(50).Entries["k"]);
        Assert.Equal(value, Holding(1, value).AsOf(49).Entries["k"]);
    }

    private static List<string> Objections(Operation[] operations) =>
        [.. Expiry.Objections(operations), .. LinearizabilityChecker.Check(operations).Select(one => one.Message)];

    private static Operation Lasting(long start) => Put("b", start, start + 1) with { Version = 7 };

    private static Operation Open(string value, long start, long expiresAt) =>
        Put(value, start, start + 1, Outcome.Unknown) with { ExpiresAt = expiresAt };

    private static Operation Found(
        Operation put, long at, long? earliest = null, long? latest = null, long? expiresAt = null) =>
        Get(put.Value, at, at + 1) with
        {
            Version = put.Version,
            ExpiresAt = expiresAt ?? put.ExpiresAt,
            Clocks = new ClockReadings(earliest ?? at, latest ?? at),
        };

    private static Operation Missed(long at, long? latest = null) =>
        Get(null, at, at + 1) with { Clocks = new ClockReadings(at, latest ?? at) };
}
