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
    ];
}
