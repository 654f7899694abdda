namespace KvSimulation.Tests.Runs;

/// <summary>
/// Drawn runs reach the paths that need windows, <c>async</c> durability or ambushes, and all checkers judge them. Each
/// test draws seeds until it has seen all of its paths.
/// </summary>
public sealed class RarePathTests
{
    private const int MostSeeds = 40;

    [SimulatedFact, Needs(Need.Time)]
    public void Writes_with_a_window_are_applied_and_refused() => Reach(
        ["window: applied", "window: refused"], seed => Profile.Of(seed) with { HasWindows = true });

    [SimulatedFact, Needs(Need.Time)]
    public void A_node_with_async_durability_replaces_a_journal_that_is_behind_its_state() => Reach(
        ["async: journal replaced"], seed => Profile.Of(seed) with { HasAsyncDurability = true, Ambushes = true });

    [SimulatedFact, Needs(Need.Time)]
    public void Changing_members_with_async_durability_lose_only_unsynced_writes() => Reach(
        ["async: unsynced entry lost", "async: acknowledged write excused"],
        seed => MemberProfile.Of(seed) with { HasAsyncDurability = true, Ambushes = true });

    [SimulatedFact, Needs(Need.Time)]
    public void Flushes_land_late_and_are_lost_in_failovers() => Reach(
        [
            "doubt: failed flush landed later", "doubt: failed flush landed during its retry",
            "failover: loss noticed by its serial",
        ],
        seed => Profile.Of(seed) with
        {
            Faults = FaultKinds.Doubt,
            FaultInterval = TimeSpan.FromSeconds(0.5),
            Set = [$"{SimulatedStorage.BufferedKey} = on", "kv.storage.flush-after-events = 5"],
        });

    [SimulatedFact, Needs(Need.Time)]
    public void Duels_replace_a_version_and_apply_a_leading_attempt() => Reach(
        ["replaced", "leading attempt applied"],
        seed => Profile.Of(seed) with
        {
            Nodes = DuelPlanner.Nodes,
            Conditions = ConditionUse.Mixed,
            Ambushes = true,
            Faults = FaultKinds.Crash | FaultKinds.Network,
            IsConcentrated = true,
            Increments = false,
            Watches = false,
        });

    [SimulatedFact, Needs(Need.Time)]
    public void Forwards_are_declined_late_and_repeated_and_a_view_opens_during_a_pivot() => Reach(
        [
            "transaction: forward declined", "transaction: forward late", "transaction: forward repeated",
            "transaction: view opened during a pivot",
        ],
        seed => Profile.Of(seed) with
        {
            Nodes = 3,
            Conditions = ConditionUse.Mixed,
            Increments = false,
            Watches = false,
            Transactions = true,
            Crowds = true,
            Ambushes = true,
            // A pause makes a forward late, and the network repeats it. A node declines it while it stops, or has
            // another ring.
            Faults = (seed % 3) switch
            {
                0 => FaultKinds.Pause,
                1 => FaultKinds.Network,
                _ => FaultKinds.Stop | FaultKinds.Ring,
            },
        });

    [SimulatedFact, Needs(Need.Time)]
    public void Crashes_lost_disks_and_slow_scans_meet_the_stages_of_moves() => Reach(
        [
            "ambush: before saving the marks", "ambush: after saving the marks", "ambush: MoveSwitched",
            "ambush: MoveShareFetched", "move: range across a switch",
            "move: range across the end of a catch-up", "move: listing across the end of a catch-up",
            "move: whole copies checked",
        ],
        seed => MemberProfile.Of(seed) with
        {
            Ambushes = true,
            Faults = FaultKinds.Move | FaultKinds.Loss | FaultKinds.Crash | FaultKinds.Power,
            FaultInterval = TimeSpan.FromSeconds(30),
        });

    [SimulatedFact, Needs(Need.Time)]
    public void A_ring_is_founded_from_a_snapshot_with_each_kind_of_late_founder() => Reach(
        [
            "founding: late founder, SameSnapshot", "founding: late founder, NoSnapshot",
            "founding: late founder, OtherSnapshot", "founding: late founder, ClockAhead",
        ],
        seed => Profile.Of(seed) with { Snapshot = true, Length = TimeSpan.FromSeconds(10) });

    [SimulatedFact, Needs(Need.Time)]
    public void A_node_joins_with_an_old_backup() => Reach(
        ["backup restored on a joiner", "ring grown to 4"],
        seed => MemberProfile.Of(seed, nodes: 3, copies: 2) with { OldBackups = true, Faults = FaultKinds.Move });

    [Fact]
    public void Windows_change_nothing_else_and_go_only_to_single_plain_writes()
    {
        var options = new RunOptions { Seed = 7, Conditions = ConditionUse.Mixed, HasBatches = true };

        var operations = Plan.Of(options with { HasWindows = true }).Operations.ToList();

        var writes = operations.FindAll(write => write.Window is not null);
        Assert.Equal(Plan.Of(options).Operations, operations.Select(one => one with { Window = null }));
        Assert.NotEmpty(writes);
        Assert.All(writes, write => Assert.True(write is { NeedsBallot: false, Batch: null }));
    }

    private static void Reach(string[] kinds, Func<ulong, RunOptions> optionsOf)
    {
        var reached = new Tally();
        for (var seed = 1UL; seed <= MostSeeds && kinds.Any(kind => reached[kind] == 0); seed++)
        {
            var result = SimulationRun.Of(Plan.Of(optionsOf(seed)));
            Assert.True(result.Objections.Count == 0, $"seed {seed}: {string.Join('\n', result.Objections)}");
            reached.Add(result.Reached.Counts);
        }

        Assert.All(kinds, kind => Assert.True(reached[kind] > 0, $"no {kind} among {reached}"));
    }
}
