namespace KvMutants.Table;

/// <summary>Bugs that only an operator's routines and mistakes bring out.</summary>
internal static class OperatorMutants
{
    private const string SlowRefills =
        "--nodes 3 --faults newdisks --set kv.repair.move-rate=1KiB --set kv.hints.catch-up-timeout=0s";

    private const string Folders = "--nodes 3 --faults folder,rollback";

    public static IReadOnlyList<Mutant> All { get; } =
    [
        new(
            "ready-before-refilled",
            "A node reports ready while it is being refilled",
            new Edit("src/KvNode/Admin/Readiness.cs", "if (stage == TransferStage.Refilling &&", "if (stage is < 0 &&"))
        {
            ChangesMembers = true,
            Options = SlowRefills,
            Limit = 10,
        },
        new(
            "can-stop-during-a-refill",
            "A node may stop although another owner of its partitions is being refilled",
            new Edit("src/KvNode/Admin/Moves/StopRules.cs", "!copies[partition].IsWhole ?", "partition < 0 ?"))
        {
            ChangesMembers = true,
            Options = SlowRefills,
            Limit = 20,
        },
        new(
            "loss-taken-for-a-refill",
            "A partition that has lost a majority of its copies is refilled without an operator's consent",
            new Edit("src/KvNode/Repair/Moves/LossRules.cs", "&& lost.Contains(self) &&", "&& partition < 0 &&"))
        {
            ChangesMembers = true,
            Options = "--nodes 3 --faults disaster",
            Limit = 10,
        },
        new(
            "folder-of-an-earlier-ring-accepted",
            "Two rings that were founded on the same addresses are merged",
            new Edit("src/KvNode/Ring/RingLineage.cs", "if (WereFoundedApart(own, other))", "if (own.Founders < 0)"))
        {
            ChangesMembers = true,
            Options = Folders,
            Limit = 20,
        },
        new(
            "rollback-not-noticed",
            "A node ignores that a peer has seen later data of it",
            new Edit("src/KvNode/History/RollbackDetector.cs", "Check(node, seen);", "_ = node;"))
        {
            ChangesMembers = true,
            Options = Folders,
            Limit = 20,
        },
        new(
            "emptied-node-is-a-ring-of-its-own",
            "An emptied node whose command line names no peer stays alone when a member calls",
            new Edit(
                "src/KvNode/Membership/JoinRules.cs",
                "if (RingLineage.KnownMember(other, self) is null)",
                "if (isAlone || RingLineage.KnownMember(other, self) is null)"))
        {
            ChangesMembers = true,
            Options = Folders,
            Limit = 20,
        },
        new(
            "own-default-from-counts",
            "A node uses the number of copies in its own configuration, not the ring's",
            new Edit(
                "src/KvNode/Requests/ReplicationSettings.cs", "ring.Copies ?? ConfiguredCopies", "ConfiguredCopies"))
        {
            ChangesMembers = true,
            Options = "--faults copies",
            Limit = 20,
        },
        new(
            "restore-compares-only-times",
            "A restore merges a recent backup that has missed a deletion whose tombstone is gone",
            new Edit("src/KvNode/Restore/RestoreRules.cs", "partitions.Length > 0", "partitions.Length < 0"))
        {
            Test = "BackupWatermarksTests.Only_a_value_that_is_older_than_the_collected_tombstones_can_return",
        },
        new(
            "restored-node-answers-too-early",
            "A node that was restored on a new address counts in quorums before it has merged the other backups",
            new Edit("src/KvNode/Restore/RingRestore.cs", "var suffices = isMerging &&", "var suffices = isMerging ||"))
        {
            ChangesMembers = true,
            HasConditions = true,
            Options = "--nodes 5 --copies 3 --spares 6 --faults relocation --set akka.simulation.buffered-table=off",
            Limit = 20,
        },
    ];
}
