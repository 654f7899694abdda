namespace KvSimulation.Health;

/// <summary>
/// What the machines of a ring with fixed members can do at this moment, by their disks, processes and links.
/// </summary>
internal sealed class Abilities(SimulationWorld world, Cluster cluster, int copies)
{
    /// <summary>The different sets of machines that hold a partition.</summary>
    public IReadOnlyList<Machine[]> OwnerSets { get; } =
    [
        .. Enumerable.Range(0, Key.Partitions)
            .Select(partition => cluster.Founded.Owners(partition, copies).AsSpan().ToArray()
                .Select(owner => cluster.MachineAt(owner.Address)).OrderBy(owner => owner.Number).ToArray())
            .DistinctBy(Machine.Names),
    ];

    public bool HasCuts => cluster.Machines.Any(one => cluster.Machines.Any(other => !AreLinked(one, other)));

    public static bool Runs(Machine machine) => !machine.IsEnding && !machine.Hardware.Process.IsStopped;

    public static bool CanCommit(Machine machine) => Runs(machine) && !machine.Disk.IsBroken;

    /// <summary>A node through which most owners can commit without those that stop; null = none.</summary>
    public Machine? CoordinatorFor(IReadOnlyList<Machine> owners, IReadOnlyList<Machine> stopping)
    {
        var able = owners.Except(stopping).Where(CanCommit).ToList();
        return cluster.Machines.Except(stopping).Where(Runs).OrderBy(machine => machine.Disk.IsBroken)
            .FirstOrDefault(machine => 2 * able.Count(owner => AreLinked(machine, owner)) > owners.Count);
    }

    /// <summary>The owners of some partition that cannot be written without those that stop; null = all can.</summary>
    public Machine[]? Unwritable(IReadOnlyList<Machine> stopping) =>
        OwnerSets.FirstOrDefault(owners => CoordinatorFor(owners, stopping) is null);

    private bool AreLinked(Machine one, Machine other) => one == other
        || !(world.Network.Link(one.Hardware, other.Hardware).IsBlocked
            || world.Network.Link(other.Hardware, one.Hardware).IsBlocked);
}
