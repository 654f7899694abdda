namespace KvMutants.Table;

/// <summary>Bugs in the placement by zones, and in the move that applies them.</summary>
internal static class ZoneMutants
{
    private const string Folder = "src/KvNode/Ring/";

    public static IReadOnlyList<Mutant> All { get; } =
    [
        new(
            "placement-ignores-zones",
            "A ring reports its zones as applied, and places the keys as if it had none",
            new Edit(Folder + "RingLayout.cs", "if (places.IsEmpty)", "if (!members.IsEmpty)"))
        {
            HasZones = true,
            IsCalm = true,
            Options = "--nodes 6 --faults outage",
            Says = "no progress (faulty nodes",
            Limit = 5,
        },
        new(
            "placement-outlives-its-zones",
            "A running node keeps its preference lists for as long as the members stay the same",
            new Edit(
                Folder + "HashRing.cs", "ring?.Layout.IsSameAs(layout)", "ring?.Members.SequenceEqual(layout.Members)"))
        {
            HasZones = true,
            Options = "--nodes 6 --faults none",
            Limit = 3,
        },
        new(
            "former-placement-with-new-zones",
            "After the switch to other zones, the new owners catch up only with each other",
            new Edit(Folder + "RingMove.cs", "node.Zones.Former.Name", "node.Zones.Serving.Name"))
        {
            HasZones = true,
            ChangesMembers = true,
            // Many keys get only new owners. Hints, or a quick cleanup, would bring them what they have missed.
            Options = "--nodes 6 --copies 2 --faults zones --clients 16 --rate 8 --hot-keys 12 --round-trip 80 "
                + "--set kv.hints.enabled=off --set kv.repair.interval=4s",
            Limit = 20,
        },
    ];
}
