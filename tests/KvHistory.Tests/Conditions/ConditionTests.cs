using KvHistory.Conditions;
using static KvHistory.Outcome;
using static KvHistory.Precondition;

namespace KvHistory.Tests.Conditions;

/// <summary>
/// A value is named after its tag: "v1" has the tag 1. Operations last from their time until one tick later, unless
/// they say otherwise, and clocks show the time of the operations.
/// </summary>
public sealed class ConditionTests
{
    public static TheoryData<string, Operation[]> Good => new()
    {
        { "create, change, delete", [Put(1, 0, Absent), Put(2, 2, Match(1)), Delete(3, 4, Match(2)), Get(null, 6)] },
        { "one of two creations", [Put(1, 0, Absent), Failed(1, 0, Absent)] },
        { "a plain write between", [Put(1, 0, Absent), Put(2, 2), Failed(2, 4, Match(1)), Put(3, 6, Present)] },
        { "nothing to match", [Failed(null, 0, Present), Failed(null, 2, Match(7)), Get(null, 4)] },
        { "a plain write overwritten at once", [Put(1, 0), Put(3, 2, Match(1)), Put(4, 2), Get(4, 4)] },
        { "an unknown write never applies", [Put(1, 0), Open(Put(2, 2, Match(1))), Put(3, 4, Match(1))] },
        { "an unknown write applies late", [Put(1, 0), Open(Put(2, 2, Match(1))), Get(1, 4), Get(2, 6)] },
        { "only a 412 shows it", [Put(1, 0), Open(Put(2, 2, Match(1))), Failed(2, 4, Match(1)), Put(3, 6, Match(2))] },
        { "an unknown deletion makes room", [Put(1, 0), Open(Delete(2, 2, Match(1))), Put(3, 4, Absent)] },
        { "an unknown put makes it present", [Open(Put(1, 0)), Put(2, 2, Present)] },
        { "two unknown in a row", [Put(1, 0), Open(Delete(2, 2)), Open(Put(3, 2, Absent)), Failed(3, 4, Match(1))] },
        { "a deletion without a tag", [Put(1, 0), Delete(2, 2) with { Version = null }, Put(3, 4, Absent)] },
        { "a lease is taken over", [Lease(1, 0, Absent), Failed(1, 2, Absent), Put(2, 10, Absent)] },
        { "a late renewal after a 404", [Lease(1, 0, Absent), Get(null, 10), Slow(Put(2, 12, Match(1)))] },
        { "an unknown lease expires", [Put(1, 0), Open(Lease(2, 2, Match(1))), Get(null, 12), Put(3, 14, Absent)] },
    };

    public static TheoryData<string, Operation[]> Bad => new()
    {
        { "two creations", [Put(1, 0, Absent), Put(2, 0, Absent)] },
        { "two changes of one tag", [Put(1, 0), Put(2, 2, Match(1)), Put(3, 2, Match(1))] },
        { "two deletions of one tag", [Put(1, 0), Delete(2, 2, Match(1)), Delete(3, 4, Match(1))] },
        { "a plain write is overlooked", [Put(1, 0), Put(2, 2), Put(3, 2, Match(1))] },
        { "nothing was present", [Put(1, 0), Delete(2, 2), Put(3, 4, Present)] },
        { "a deletion's tag is matched", [Delete(1, 0), Put(2, 2, Match(1))] },
        { "a tag that never was is matched", [Put(2, 0, Match(1))] },
        { "tags fall", [Put(2, 0, Absent), Put(1, 2)] },
        { "a 412 names the wanted tag", [Put(1, 0), Failed(1, 2, Match(1))] },
        { "a 412 finds the wanted absence", [Failed(null, 0, Absent)] },
        { "a 412 is stale", [Put(1, 0), Put(2, 2), Failed(1, 4, Match(2))] },
        { "a 412 misses the value", [Put(1, 0), Failed(null, 2, Match(1))] },
        { "a read misses what a 412 named", [Put(1, 0), Open(Put(2, 2)), Failed(2, 4, Match(1)), Get(1, 6)] },
        { "a 412 names a tag of nobody", [Put(1, 0), Failed(2, 2, Match(1))] },
        { "a 412 names a deletion", [Delete(1, 0), Failed(1, 2, Absent)] },
        { "a 412 names a later write", [Failed(1, 0, Absent), Open(Put(1, 2))] },
        { "a refused write is read", [Put(1, 0), Failed(1, 2, Absent) with { Value = "v2" }, Get(2, 4)] },
        { "one that was not applied is read", [Open(Put(1, 0, Absent)) with { Outcome = Refused }, Get(1, 2)] },
        { "an unknown write after another", [Put(1, 0), Open(Put(3, 2, Match(1))), Put(2, 4), Get(3, 6)] },
        { "an unknown deletion after another", [Put(1, 0), Open(Delete(3, 2, Match(1))), Put(2, 4), Get(null, 6)] },
        { "an unknown write twice", [Open(Put(1, 0)), Failed(1, 2, Absent), Put(2, 4), Failed(3, 6, Absent)] },
        { "an unknown deletion twice", [Put(1, 0), Open(Delete(2, 2)), Put(3, 4, Absent), Put(4, 6, Absent)] },
        { "gone before it is matched", [Put(1, 0), Open(Delete(2, 2)), Get(null, 4), Put(3, 6, Match(1))] },
        { "a lease is taken early", [Lease(1, 0, Absent), Put(2, 4, Absent)] },
        { "a lease is renewed too late", [Lease(1, 0, Absent), Put(2, 10, Match(1))] },
        { "a lease never ends", [Lease(1, 0, Absent), Failed(1, 10, Absent)] },
        { "takeover and renewal", [Lease(1, 0, Absent), Put(2, 10, Absent), Slow(Put(3, 10, Match(1)))] },
        { "renewal and takeover", [Lease(1, 0, Absent), Slow(Put(2, 10, Match(1))), Put(3, 10, Absent)] },
    };

    [Theory]
    [MemberData(nameof(Good))]
    public void These_keep_the_promise(string name, Operation[] operations) =>
        Assert.True(HistoryChecker.Objections(operations) is [], $"{name}: {Said(operations)}");

    [Theory]
    [MemberData(nameof(Bad))]
    public void These_break_it(string name, Operation[] operations) =>
        Assert.True(ConditionChecker.Objections(operations) is not [], name);

    [Fact]
    public void A_tag_that_changes_without_a_write_is_objected_to() => Assert.StartsWith(
        "k: the tag has changed without a write", Said([Put(1, 0), Get(1, 2) with { Version = 2 }]));

    [Fact]
    public void A_write_below_a_quorum_may_be_restamped() =>
        Assert.Empty(Said([Put(1, 0) with { Ack = 1, Version = null }, Get(1, 2), Get(1, 4) with { Version = 2 }]));

    [Fact]
    public void Only_a_read_below_a_quorum_may_show_a_refused_attempt()
    {
        Operation[] writes = [Put(1, 0), Failed(1, 2, Absent) with { Value = "v2" }];

        Assert.Empty(Said([.. writes, Get(2, 4) with { Ack = 1 }]));
        Assert.Contains("this was not applied", Said([.. writes, Get(2, 4)]));
    }

    [Fact]
    public void An_objection_names_the_write_and_the_state_before_it() => Assert.Equal(
        "k: the condition did not hold for 0.000..0.000 ms c1 n1 put k = v2 if absent 2/3: acknowledged version "
        + "0000000000000002 clock 0..1, since before it there was 0.000..0.000 ms c1 n1 put k = v1 2/3: acknowledged "
        + "version 0000000000000001 clock 0..1",
        Said([Put(1, 0), Put(2, 0, Absent)]));

    private static string Said(Operation[] operations) => string.Join('\n', HistoryChecker.Objections(operations));

    private static Operation Put(ulong tag, long at, Precondition? condition = null) =>
        With(Ops.Put($"v{tag}", at, at + 1), tag, condition);

    /// <summary>It expires at 10.</summary>
    private static Operation Lease(ulong tag, long at, Precondition condition) =>
        Put(tag, at, condition) with { ExpiresAt = 10 };

    private static Operation Delete(ulong tag, long at, Precondition? condition = null) =>
        With(Ops.Delete(at, at + 1), tag, condition);

    private static Operation Get(ulong? tag, long at) => With(Ops.Get(tag is null ? null : $"v{tag}", at, at + 1), tag);

    private static Operation Failed(ulong? tag, long at, Precondition condition) =>
        With(Ops.Put($"refused at {at}", at, at + 1, Refused), tag, condition) with { Status = 412 };

    private static Operation Open(Operation write) => write with { Outcome = Unknown, Version = null, Status = 504 };

    /// <summary>Its node's clock may be five ticks behind.</summary>
    private static Operation Slow(Operation operation) =>
        operation with { Clocks = new ClockReadings(operation.Start - 5, operation.End) };

    private static Operation With(Operation operation, ulong? tag, Precondition? condition = null) => operation with
    {
        Version = tag,
        Condition = condition,
        Clocks = new ClockReadings(operation.Start, operation.End),
    };
}
