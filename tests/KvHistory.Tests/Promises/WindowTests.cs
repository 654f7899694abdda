namespace KvHistory.Tests.Promises;

public sealed class WindowTests
{
    private static readonly Operation Put = Ops.Put("a", 0, 10) with { Window = new WriteWindow(100, 200) };

    [Theory]
    [InlineData(100, false)]
    [InlineData(101, true)]
    [InlineData(200, true)]
    [InlineData(201, false)]
    public void A_write_is_applied_inside_its_window_and_refused_outside(long time, bool isInside)
    {
        var applied = Put with { Version = VersionAt(time) };
        var refused = applied with { Outcome = Outcome.Refused, Status = 412 };

        Assert.Equal(isInside ? 0 : 1, WriteWindows.Objections([applied], []).Count);
        Assert.Equal(isInside ? 1 : 0, WriteWindows.Objections([refused], []).Count);
    }

    [Theory]
    [InlineData(200, 0)]
    [InlineData(201, 1)]
    public void A_write_with_an_unknown_outcome_is_neither_read_nor_stored_beyond_its_window(long time, int objections)
    {
        var unknown = Put with { Outcome = Outcome.Unknown };
        var read = Ops.Get("a", 20, 30) with { Version = VersionAt(time) };

        Assert.Equal(objections, WriteWindows.Objections([unknown, read], []).Count);
        Assert.Equal(objections, WriteWindows.Objections([unknown], Snapshots.Of("k", (VersionAt(time), "a"))).Count);
    }

    [Fact]
    public void A_ballot_may_lift_a_value_beyond_its_window()
    {
        var lifted = new ReplicaEntry(VersionAt(300), "a") { LiftedFrom = VersionAt(150) };
        var snapshot = new ReplicaSnapshot(0, 100, new Dictionary<string, ReplicaEntry> { ["k"] = lifted });

        Assert.Empty(WriteWindows.Objections([Put with { Version = VersionAt(150) }], [snapshot]));
    }

    /// <summary>The last version of that millisecond.</summary>
    private static ulong VersionAt(long time) => ((ulong)time << 20) | 0xFFFFF;
}
