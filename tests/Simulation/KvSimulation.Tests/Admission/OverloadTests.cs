using KvSimulation.Overload;

namespace KvSimulation.Tests.Admission;

public sealed class OverloadTests
{
    private static readonly OverloadPlan Tenfold = new(Seed: 1) { Factor = 10 };

    [SimulatedFact]
    public void The_excess_of_a_flood_is_refused_and_the_same_plan_gives_the_same_run()
    {
        var report = OverloadRun.Of(Tenfold);

        Assert.Empty(report.Objections);
        Assert.True(report.Reached["Refused write"] > report.Reached["Acknowledged write"]);
        Assert.Equal(report.Trace, OverloadRun.Of(Tenfold).Trace);
    }

    [SimulatedFact]
    public void A_ring_recovers_from_a_stall_while_clients_retry()
    {
        var report = OverloadRun.Of(new(Seed: 2) { Factor = 0.6, Tries = 3, Stall = TimeSpan.FromSeconds(4) });

        Assert.Empty(report.Objections);
        Assert.Contains("Unknown write", report.Reached.Keys);
    }

    [SimulatedFact]
    public void Transactions_through_one_node_leave_room_for_others() => Assert.Empty(OverloadRun.Of(
        new(Seed: 3) { Kind = FloodKind.Transactions, ValueSize = 16_000, UsesAllNodes = false }).Objections);

    [SimulatedFact]
    public void A_flood_of_batches_leaves_room_for_others() => Assert.Empty(OverloadRun.Of(
        new(Seed: 4) { Kind = FloodKind.Batches, Operations = 16, ValueSize = 16_000, Factor = 3 }).Objections);

    /// <summary>With only 30 transactions in the judged time, not every seed reaches the shares.</summary>
    [SimulatedFact]
    public void Large_transactions_on_slow_disks_keep_their_deadlines_and_cost_no_lease() =>
        Assert.Empty(OverloadRun.Of(OfSingleWrites(seed: 910_120) with { Seed = 3 }).Objections);

    [SimulatedFact]
    public void A_short_lease_outlasts_large_values_on_slow_disks_behind_slow_links() =>
        Assert.Empty(OverloadRun.Of(OfSingleWrites(seed: 930_294)).Objections);

    [SimulatedFact]
    public void The_cleanup_of_late_transactions_does_not_make_the_next_ones_late() =>
        Assert.Empty(OverloadRun.Of(OfSingleWrites(seed: 950_069)).Objections);

    [SimulatedFact]
    public void The_checks_object_to_windows_that_do_not_adapt()
    {
        var objections = string.Join(
            '\n', OverloadRun.Of(Tenfold with { Set = ["kv.http.overload-wait = off"] }).Objections);

        Assert.Contains("useful work", objections, StringComparison.Ordinal);
        Assert.Contains("unknown outcomes", objections, StringComparison.Ordinal);
        Assert.Contains("of its writes", objections, StringComparison.Ordinal);
    }

    private static OverloadPlan OfSingleWrites(ulong seed) =>
        OverloadProfile.Of(seed, nodes: null, FloodKind.Plain, FloodKind.Conditional, FloodKind.Transactions);
}
