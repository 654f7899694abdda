using System.Text;
using KvHistory;
using KvNode.Membership;
using KvSimulation.Clients;

namespace KvSimulation.Routines;

/// <summary>
/// A ring that ran on the same addresses the day before, and was torn down. Its values are in no history, so the
/// checkers object to any that a client sees.
/// </summary>
internal sealed class EarlierRing(SimulationWorld world, Cluster cluster)
{
    private static readonly TimeSpan Age = TimeSpan.FromDays(1);

    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(1);

    /// <summary>By then hints are on the disk.</summary>
    private static readonly TimeSpan HintsSynced = TimeSpan.FromSeconds(2);

    private readonly List<(Machine Machine, DiskImage Image)> _folders = [];

    public IEnumerable<DiskImage> FoldersOf(Machine machine) =>
        _folders.Where(folder => folder.Machine == machine).Select(folder => folder.Image);

    /// <summary>
    /// Call it before the machines have run. Of three or more nodes the last one dies: some folders then hold hints for
    /// it, and later ones its removal.
    /// </summary>
    public void Run(IEnumerable<string> keys)
    {
        Machine[] machines = [.. cluster.InUse];
        foreach (var machine in machines)
        {
            machine.Hardware.Clock.Jump(-Age);
            machine.Start();
        }

        Await(() => machines.All(machine => machine.Node?.Replication.Ring.State!.Identity > 0));
        var survivors = machines.Length > 2 ? machines[..^1] : machines;
        if (machines.Length > 2)
            machines[^1].Erase();
        Write(machines[0], keys);
        Keep(survivors);
        if (machines.Length > 2)
        {
            machines[0].Change(new DeclareDead(machines[^1].Address));
            Await(() => survivors.All(machine => cluster.Rings.Of(machine)!.Find(machines[^1].Address) is null));
            Keep(survivors);
        }

        foreach (var machine in machines)
        {
            machine.Erase();
            machine.Hardware.Clock.Jump(Age);
        }
    }

    private void Write(Machine machine, IEnumerable<string> keys)
    {
        foreach (var key in keys)
        {
            var value = Encoding.ASCII.GetBytes($"earlier-ring-{key}");
            var put = Api.Single(new(OperationKind.Put, key) { Value = value }, HintsSynced / 4, new Quorum(1, 0));
            _ = machine.Hardware.Process.Begin(() => machine.Ask(machine.Listener.Routes.Read(put)));
        }

        world.RunFor(HintsSynced);
    }

    private void Keep(Machine[] machines) =>
        _folders.AddRange(machines.Select(machine => (machine, machine.Hardware.Disk.Image())));

    private void Await(Func<bool> condition)
    {
        if (!world.RunUntil(condition, Patience))
            throw new SimulationException($"the earlier ring is stuck at {world.Now}");
    }
}
