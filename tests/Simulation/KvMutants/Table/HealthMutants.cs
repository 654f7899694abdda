namespace KvMutants.Table;

/// <summary>Bugs by which a node or a ring is wrong about its own health.</summary>
internal static class HealthMutants
{
    private const string Folder = "src/KvNode/";
    private const string History = Folder + "Health/ProbeHistory.cs";

    /// <summary>The clock's ceiling is on the same disk, so its check would cover for the probes.</summary>
    private static readonly Edit NoCeilingCheck =
        new(Folder + "Health/CeilingCheck.cs", "if (!History.OnTick())", "if (History is not null)");

    public static IReadOnlyList<Mutant> All { get; } =
    [
        Lasting(
            "probes-never-fail",
            "A probe that the storage has refused counts as a success",
            new Edit(Folder + "Health/HealthMonitor.cs", ".OnFailed(failure);", ".OnSucceeded(TimeSpan.Zero);"),
            says: "is called ready",
            NoCeilingCheck),
        new(
            "hanging-probe-not-counted",
            "A node waits for a probe that hangs, however long that takes",
            [new Edit(History, "_withoutSuccess += _isWaiting || _failure", "_withoutSuccess += _failure")])
        {
            Test = "ProbeHistoryTests.An_hour_of_the_same_storage_changes_the_state_at_most_once",
        },
        Lasting(
            "restart-hides-a-broken-disk",
            "A node that starts on a broken disk is ready until its probes have failed for long",
            new Edit(History, "_isNew && HasJustFailed", "false"),
            says: "is called ready") with { IsCalm = false, Options = "--nodes 3 --faults disk,crash", Limit = 25 },
        Lasting(
            "faults-not-announced",
            "A node does not tell its peers of its faults, so their metrics call the ring healthy",
            new Edit(Folder + "Peers/PeerMonitor.cs", "Faults = peers.Self.Faults,", ""),
            says: "unable to commit, but the local verdict"),
        Lasting(
            "can-stop-ignores-faults",
            "A node may stop although another owner of its partitions cannot commit",
            new Edit(Folder + "Admin/Moves/StopRules.cs", ": health.WhyUnreliable(node.Address);", ": null;"),
            says: "without a majority that can commit"),
        new(
            "storage-fault-never-ends",
            "A node stays not ready after its disk was mended",
            [new Edit(History, "if (_inTimeInRow >= ProbesToRecover)", "if (_inTimeInRow < 0)")])
        {
            Test = "ProbeHistoryTests.A_fault_ends_only_with_five_good_probes_in_a_row",
        },
        Lasting(
            "slow-sync-taken-for-a-fault",
            "A commit counts as late although it is within the deadline",
            new Edit(History, "took > deadline;", "took > deadline / 10;"),
            says: "blames its storage") with { Options = "--nodes 3 --faults none --sync 400" },
    ];

    private static Mutant Lasting(string name, string wrong, Edit edit, string says, params Edit[] more) =>
        new(name, wrong, [edit, .. more])
        {
            HasLastingFaults = true,
            IsCalm = true,
            Options = "--nodes 3 --faults disk",
            Says = says,
            Limit = 15,
        };
}
