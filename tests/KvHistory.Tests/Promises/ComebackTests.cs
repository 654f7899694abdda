using static KvHistory.Tests.Ops;

namespace KvHistory.Tests.Promises;

/// <summary>
/// A node whose clock is 66 s ahead keeps a write that all others refuse, and answers 504 with an unknown outcome. The
/// clock is set right, a write through another node is acknowledged; some seconds later the others take the first one.
/// </summary>
public sealed class ComebackTests
{
    private static readonly VersionBound Bound = new(DateTimeOffset.UnixEpoch, TimeSpan.FromSeconds(60));

    private static readonly Operation Old = Put("old", 0, 1, Outcome.Unknown) with { Status = 504 };

    private static readonly Operation New = Put("new", 2, 3) with { Version = Second(0) };

    private static readonly Operation Last = Get("old", 4, 5) with { Version = Second(66) };

    [Fact]
    public void A_value_from_the_future_that_takes_the_place_of_a_later_one_is_found() => Assert.Equal(
        [$"k: came back is {Old}, although later there was {New}: {Last}"], Objections([Old, New, Last]));

    /// <summary>That is why a judge of its own is needed: the open write may take effect last.</summary>
    [Fact]
    public void Linearizability_and_the_order_of_versions_allow_it() =>
        Assert.Empty(HistoryChecker.Objections([Old, New, Last]));

    [Fact]
    public void It_is_found_after_a_deletion_too() =>
        Assert.Single(Objections([Old, Delete(2, 3), Last]));

    [Fact]
    public void A_deletion_that_takes_the_place_of_a_later_value_is_found_on_the_replicas()
    {
        var deletion = Delete(0, 1, Outcome.Unknown) with { Status = 504 };
        Assert.Single(Objections([deletion, New], Snapshots.Of("k", (Second(66), null), (Second(66), null))));
        // It may have been this one.
        Assert.Empty(Objections([deletion, New, Delete(4, 5)], Snapshots.Of("k", (Second(66), null))));
    }

    [Fact]
    public void Clocks_that_differ_by_less_cannot_tell_the_order() =>
        Assert.Empty(Objections([Old, New, Last with { Version = Second(60) }]));

    [Fact]
    public void What_nobody_has_answered_may_still_be_at_work() =>
        Assert.Empty(Objections([Old with { Status = null }, New, Last]));

    [Fact]
    public void A_late_write_without_a_later_one_harms_nobody()
    {
        Assert.Empty(Objections([Old, Last]));
        Assert.Empty(Objections([Old, New with { Start = 1 }, Last]));
        Assert.Empty(Objections([Old, New with { Outcome = Outcome.Unknown }, Last]));
    }

    [Fact]
    public void A_write_that_a_minority_has_acknowledged_comes_back_no_more_than_others() => Assert.Single(
        Objections([Old with { Outcome = Outcome.Acknowledged, Ack = 1, Version = Second(66) }, New, Last]));

    private static ulong Second(ulong second) => second * 1000 << 20;

    private static IReadOnlyList<string> Objections(Operation[] operations, params ReplicaSnapshot[] snapshots) =>
        Comebacks.Objections(operations, snapshots, Bound);
}
