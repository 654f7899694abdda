namespace KvMutants.Table;

/// <summary>Bugs in refills, and in the removal of tombstones.</summary>
internal static class RepairMutants
{
    public static IReadOnlyList<Mutant> All { get; } =
    [
        new(
            "tombstone-dropped-before-the-repair",
            "A repair lets tombstones go although a replica has not taken part",
            new Edit(
                "src/KvNode/Repair/Rounds/RepairRound.cs",
                "survey.Absence ?? (ring",
                "(survey.Answers.Count < 2 ? survey.Absence : null) ?? (ring"))
        {
            ChangesMembers = true,
            Options = "--faults crash,partition --fault-interval 1 --set kv.hints.enabled=off "
                + "--set kv.repair.interval=200ms --set kv.cluster.look-interval=300ms",
            Limit = 40,
        },
        new(
            "emptied-node-counts",
            "A node that has lost its data counts in quorums before it is refilled",
            new Edit(
                "src/KvNode/Repair/Marks/RepairMarks.cs",
                "request.Key.Partition) => Refilling",
                "request.Key.Partition) => null"))
        {
            ChangesMembers = true,
            Options = "--faults loss,partition --fault-interval 1 --set kv.hints.enabled=off",
            Limit = 40,
        },
        new(
            "refill-from-one-replica",
            "A node is refilled from a single replica, which may be stale",
            new Edit(
                "src/KvNode/Repair/Moves/TransferRules.cs",
                "whole <= from - Quorum.Majority(from).Ack",
                "whole < Quorum.Majority(1).Ack"))
        {
            ChangesMembers = true,
            Options = "--faults loss,partition --fault-interval 1 --set kv.hints.enabled=off",
            Limit = 40,
        },
        new(
            "backup-brings-deleted-back",
            "A value in a restored backup is kept, although it was deleted and its tombstone is gone",
            new Edit(
                "src/KvNode/Repair/Exchange/ExchangeRules.cs",
                "_isSound[party] && held[party] is",
                "held[party] is"))
        {
            ChangesMembers = true,
            Options = "--faults loss",
            Limit = 40,
        },
        new(
            "old-hint-brings-deleted-back",
            "A replica takes a hint below its floor",
            new Edit(
                "src/KvNode/Replica/MarkRules.cs",
                "_ => version < mark.Floor ?",
                "_ => request.Ring != 0 && version < mark.Floor ?"))
        {
            ChangesMembers = true,
            Options = "--faults crash --set kv.hints.enabled=on --set kv.hints.batch=1 "
                + "--set kv.hints.min-rate=1 --set kv.hints.max-rate=1",
            Limit = 40,
        },
    ];
}
