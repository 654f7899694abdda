namespace KvMutants.Table;

/// <summary>Bugs in a change of the members.</summary>
internal static class MoveMutants
{
    public static IReadOnlyList<Mutant> All { get; } =
    [
        new(
            "new-owner-answers-too-early",
            "While the new owners catch up, requests use them without handing their key over",
            new Edit(
                "src/KvNode/Requests/ReplicaAsks.cs",
                "{ Former: not null } switched",
                "{ Former.Members.Length: 0 } switched"))
        {
            ChangesMembers = true,
            Options = "--faults move --rate 16 --clients 4 --set kv.hints.enabled=off",
            Limit = 40,
        },
        new(
            "move-without-catching-up",
            "The new owners do not fetch what was written after their copy",
            new Edit(
                "src/KvNode/Repair/Moves/TransferRules.cs",
                "CatchingUp => survey.Ring.Owners(partition, survey.Copies).Contains(self)",
                "CatchingUp => false"))
        {
            ChangesMembers = true,
            Options = "--faults move --set kv.hints.enabled=off",
            Limit = 40,
        },
        new(
            "old-quorum-not-sealed",
            "A replica acknowledges a write under the old ring after it has been read under the new one",
            new Edit(
                "src/KvNode/Peers/FencedAsker.cs",
                "peers.Ring.HasPlacesOf(admitted)",
                "peers.Ring.Id == admitted.Id"))
        {
            ChangesMembers = true,
            Options = "--faults move --rate 16 --clients 10 --set kv.hints.enabled=off",
            Limit = 40,
        },
    ];
}
