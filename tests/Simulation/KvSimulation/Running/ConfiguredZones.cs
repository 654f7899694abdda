namespace KvSimulation.Running;

/// <summary>What the machines' configured zones promise. It never asks the store where it has placed a key.</summary>
internal sealed class ConfiguredZones(IReadOnlyList<Machine> machines, StoredRings rings)
{
    /// <summary>The ring's members by zone; empty unless each has one.</summary>
    public IReadOnlyList<IGrouping<string, Machine>> OfMembers()
    {
        var addresses = rings.Merged.Members.Select(member => member.Address);
        var members = machines.IntersectBy(addresses, machine => machine.Address).ToList();
        return members.Exists(machine => machine.Zone is null) ? [] : [.. members.GroupBy(machine => machine.Zone!)];
    }

    /// <summary>The zones that a ring at rest must survive the loss of, one at a time: all of them, or none.</summary>
    public IReadOnlyList<IGrouping<string, Machine>> MayFail(int copies) =>
        copies == 3 && OfMembers() is { Count: >= 3 } zones ? zones : [];
}
