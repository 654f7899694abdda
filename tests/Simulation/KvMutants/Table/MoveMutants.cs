namespace KvMutants.Table;

/// <summary>Bugs in a change of the members.</summary>
internal static class MoveMutants
{
    /// <summary>After a ring of one has grown, a quorum needs no former owner. No repair hides a gap at once.</summary>
    private const string Growing = "--nodes 1 --faults move --set kv.hints.enabled=off --set kv.repair.interval=4s";

    public static IReadOnlyList<Mutant> All { get; } =
    [
        new(
            "new-owner-answers-too-early",
            "While the new owners catch up, requests use them without transferring their key",
            new Edit(
                "src/KvNode/Requests/Asks/ReplicaAsks.cs",
                "ring.Former is not null",
                "ring.Former is { Members.Length: 0 }"))
        {
            ChangesMembers = true,
            Options = Growing + " --clients 4 --rate 16",
            Limit = 40,
        },
        new(
            "move-without-catching-up",
            "The new owners do not fetch what was written after their copy",
            new Edit(
                "src/KvNode/Repair/Moves/TransferRules.cs",
                "CatchingUp => roots.Owners(roots.Ring, partition).Contains(self)",
                "CatchingUp => false"))
        {
            ChangesMembers = true,
            Options = Growing,
            Limit = 40,
        },
        new(
            "old-quorum-not-sealed",
            "A replica acknowledges a write under the old ring after it has been read under the new one",
            new Edit(
                "src/KvNode/Peers/FencedAsker.cs",
                "ring.HasPlacesOf(admitted)",
                "ring.Id == admitted.Id"))
        {
            ChangesMembers = true,
            Options = Growing + " --clients 30 --rate 3 --hours 0.0017 --set kv.cluster.look-interval=6s "
                + "--set akka.simulation.longest-sync=400ms --set akka.simulation.slow-host=node0 "
                + "--set kv.repair.look-interval=20ms --set kv.repair.move-rate=32MiB",
            Limit = 100,
        },
        new(
            "refilled-by-a-stale-ring",
            "An emptied node takes one member's word for the partitions that it does not own",
            new Edit(
                "src/KvNode/Repair/Moves/RefillRules.cs",
                "RulesOutSwitch(roots, partition, participants)",
                "(RulesOutSwitch(roots, partition, participants) || IsConfirmed(roots, self))"))
        {
            ChangesMembers = true,
            // A ring of five shrinks first. The emptied node must be a member: a joiner's clock has no vote, so the
            // restarted node would not serve it.
            Options = "--nodes 5 --copies 3 --faults move,loss,crash --fault-interval 30 --ambushes true --async false",
            Limit = 100,
        },
        new(
            "scan-outlasts-the-catch-up",
            "A scan merges pages from before the new owners' catch-up with pages from after the former ones' cleanup",
            new Edit(
                "src/KvNode/Ring/HashRing.cs",
                "earlier.Former is not null && Former is null",
                "earlier.Former is { Members.Length: 0 } && Former is null"))
        {
            ChangesMembers = true,
            Options = Growing + " --copies 2 --ambushes true --hours 0.0015 --spares 5 "
                + "--set kv.repair.look-interval=300ms --set kv.repair.move-rate=32MiB",
            Says = "range",
            Limit = 300,
        },
    ];
}
