namespace KvMutants.Table;

/// <summary>Bugs in the time by which values expire.</summary>
internal static class ExpiryMutants
{
    private const string Clock = "src/KvNode/Clock/ExpiryClock.cs";

    public static IReadOnlyList<Mutant> All { get; } =
    [
        new(
            "ttl-follows-the-wall-clock",
            "A time to live counts from the coordinator's wall clock, not from ring time",
            new Edit(Clock, "var start = StartBy(clock.Comparison);", "var start = clock.WallClock();"))
        {
            // A node that hears all others refuses writes while its clock is wrong.
            Options = "--nodes 3 --faults farclock,crash,partition --fault-interval 2 --clients 4 --rate 12",
            Says = "wrong time to live",
            Limit = 30,
        },
        new(
            "expiry-judged-by-the-wall-clock",
            "A read hides or shows a value by its coordinator's wall clock",
            new Edit(Clock, "Now => NowBy(clock.Comparison);", "Now => clock.WallClock();"))
        {
            Options = "--nodes 3 --faults farclock --fault-interval 1 --clients 2 --rate 12",
            Limit = 10,
        },
        new(
            "comparison-never-lapses",
            "A node whose monotonic clock has leapt ahead sweeps by that clock, and tells its time to the peers",
            new Edit(Clock, "<= comparison.LapsesAt", "<= Math.Max(comparison.LapsesAt, time)"))
        {
            Test = "LeapingClockTests.Nothing_is_swept_until_a_peer_has_been_read_again",
        },
        new(
            "answer-counts-across-a-leap",
            "An answer that was under way during a leap of the monotonic clock confirms the former reading",
            new Edit("src/KvNode/Peers/ClockMonitor.cs", "asked <= LastLapse(now)", "asked < Math.Min(0, _lapsedAt)"))
        {
            Test = "LeapingClockTests.Answers_that_were_under_way_confirm_nothing_and_start_no_floor",
        },
    ];
}
