namespace KvHistory.Tests.Linearizability;

/// <summary>Times are in milliseconds, and ring time is the true time within 2 ms.</summary>
public sealed class LapseTests
{
    private const int Error = 2;

    /// <summary>Lapsable from 98 on, and gone for all that begins from 109 on.</summary>
    private static readonly Operation Lease = Take("a", 0, 5, life: 100, tag: 1);

    public static TheoryData<string, Operation[]> Good => new()
    {
        { "taken again after its expiry", [Lease, Take("b", 100, 101, 100, 2), Get("b", 102, 103)] },
        { "missed and then found, within the error", [Lease, Get(null, 98, 99), Get("a", 104, 105)] },
        { "a slow read ends after the expiry", [Lease, Get(null, 50, 150), Get("a", 50, 150)] },
        { "renewed in time", [Lease, Renew(50, 55), Get("a", 500, 501), Held(600, 601, tag: 2)] },
        { "missed while a renewal that began in time is slow", [Lease, Renew(90, 130), Get(null, 110, 111)] },
        { "a renewal comes too late", [Lease, Failed(Renew(120, 121), tag: null)] },
        { "an open renewal has applied", [Lease, Open(Renew(50, 55)), Get("a", 500, 501)] },
        { "an open renewal has not applied", [Lease, Open(Renew(50, 55)), Get(null, 500, 501)] },
        { "an open rival has it", [Lease, Open(Take("b", 50, 60, 900, 2)), Held(200, 201, tag: 2)] },
        { "stored when it is lapsable already", [Take("a", 0, 300, 100, 1), Get(null, 301, 302)] },
    };

    public static TheoryData<string, Operation[]> Bad => new()
    {
        { "has taken a key that was held", [Lease, Take("b", 90, 95, 100, 2)] },
        { "has taken a key that was held", [Lease, Renew(50, 55), Take("b", 40, 200, 100, 3)] },
        { "has taken a key that was held", [Lease, Open(Take("b", 20, 30, 100, 2)), Get("b", 40, 41)] },
        { "has missed a value", [Lease, Get(null, 90, 95)] },
        { "has missed a value", [Lease, Get(null, 40, 150), Renew(50, 55)] },
        { "has missed a value", [Lease, Open(Renew(50, 55)), Get(null, 60, 61)] },
        { "has found a value", [Lease, Get("a", 109, 110)] },
        { "has found a value", [Lease, Held(109, 110, tag: 1)] },
        { "has found a value", [Lease, Renew(109, 110)] },
        { "has found a value", [Lease, Open(Renew(109, 110)), Get("a", 200, 201)] },
        { "has found a value", [Lease, Take("b", 99, 100, 100, 2), Get("a", 101, 102)] },
    };

    [Theory]
    [MemberData(nameof(Good))]
    public void What_some_order_explains_is_fine(string what, Operation[] operations) =>
        Assert.True(LinearizabilityChecker.Check(operations) is [], what);

    [Theory]
    [MemberData(nameof(Bad))]
    public void What_no_order_explains_is_named(string what, Operation[] operations) => Assert.Contains(
        what, Assert.Single(LinearizabilityChecker.Check(operations)).Message, StringComparison.Ordinal);

    [Fact]
    public void A_search_that_runs_out_of_steps_is_no_success() =>
        Assert.Equal(Verdict.GaveUp, Assert.Single(LinearizabilityChecker.Check([Lease], maxSteps: 0)).Verdict);

    [Theory]
    [InlineData(103, "a", 1)]
    [InlineData(103, "b", 0)]
    [InlineData(102, "a", 0)]
    public void A_put_may_replace_only_what_began_before_its_deadline(long repeatedAt, string read, int objections)
    {
        var late = Open(Timed(Ops.Put("a", 0, 50))) with { NotAfter = 100 };
        var repeat = Timed(Ops.Put("b", repeatedAt, 110));

        Assert.Equal(objections, Deadlines.Objections([late, repeat, Get(read, 200, 201)]).Count);
    }

    private static Operation Take(string value, long start, long end, long life, ulong tag) =>
        Timed(Ops.Put(value, start, end)) with
        {
            Condition = Precondition.Absent,
            Version = tag,
            ExpiresAt = start + life,
            ExpirySlack = end - start + Error,
        };

    private static Operation Renew(long start, long end) => Timed(Ops.Delete(start, end)) with
    {
        Kind = OperationKind.Expire,
        Condition = Precondition.Match(1),
        Version = 2,
        NewExpiry = new NewExpiry(start + 1000, end - start),
    };

    private static Operation Held(long start, long end, ulong tag) => Failed(Take("rival", start, end, 100, 0), tag);

    private static Operation Failed(Operation write, ulong? tag) =>
        write with { Outcome = Outcome.Refused, Status = 412, Version = tag };

    private static Operation Open(Operation write) => write with { Outcome = Outcome.Unknown, Version = null };

    private static Operation Get(string? value, long start, long end) => Timed(Ops.Get(value, start, end));

    private static Operation Timed(Operation operation) => operation with
    {
        Start = operation.Start * TimeSpan.TicksPerMillisecond,
        End = operation.End * TimeSpan.TicksPerMillisecond,
        Clocks = new ClockReadings(operation.Start - Error, operation.End + Error),
    };
}
