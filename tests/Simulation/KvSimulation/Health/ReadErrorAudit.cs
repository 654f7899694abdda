using KvNode.Health;
using KvSimulation.Plans;
using KvSimulation.Storage;

namespace KvSimulation.Health;

/// <summary>
/// Checks what no client sees: once a disk has failed a read of its <see cref="BadRows"/>, and its node has had time to
/// notice, every verdict must blame that node, and <c>can-stop</c> must not rely on it.
/// </summary>
internal sealed class ReadErrorAudit(SimulationWorld world, Cluster cluster, int copies, Action<string> count)
{
    private readonly Dictionary<Machine, TimeSpan> _metAt = [];
    private readonly HashSet<Machine> _inquired = [];

    public void Look()
    {
        foreach (var machine in cluster.Machines)
        {
            if (!BadRows.Of(machine.Hardware.Disk).WasMet)
                _metAt.Remove(machine);
            else if (!_metAt.TryAdd(machine, world.Now) && _metAt[machine] + DiskRecord.Notice <= world.Now)
                Judge(machine);
        }
    }

    private void Judge(Machine bad)
    {
        var isDamaged = BadRows.Of(bad.Hardware.Disk).Trouble == DiskTroubleKind.Rots;
        count(isDamaged ? "replica whose reads meet damage" : "replica whose reads fail for some keys");
        var running = cluster.Machines.Where(Abilities.Runs).ToList();
        foreach (var asked in running.Where(one => !Blames(one, bad)))
            Object(bad, $"the local verdict of n{asked.Number} does not blame it");
        if (running.Find(one => one != bad) is not { } other || !_inquired.Add(bad))
            return;
        Inquiry.Through(other).ContinueWith(
            call => JudgeStops(bad, call.Result),
            CancellationToken.None,
            TaskContinuationOptions.ExecuteSynchronously,
            TaskScheduler.Default);
    }

    private static bool Blames(Machine asked, Machine bad) =>
        LocalVerdict.Of(asked.Node!.Replication).WhyUnreliable(bad.Address) is not null;

    private void JudgeStops(Machine bad, Inquiry? inquiry)
    {
        if (inquiry is null || !_metAt.ContainsKey(bad))
            return;
        var needed = new Abilities(world, cluster, copies).OwnerSets
            .Where(owners => owners.Contains(bad) && 2 * (owners.Length - 2) <= owners.Length)
            .SelectMany(owners => owners).Distinct().Except([bad]);
        foreach (var good in needed)
        {
            if (inquiry.RefusalToStop(good) is null)
                Object(bad, $"can-stop approves n{good.Number}");
            else
                count("stop refused beside a replica whose reads fail");
        }
    }

    private void Object(Machine bad, string but) =>
        cluster.HealthWatch.Object($"n{bad.Number} has long been unable to read some keys, but {but}");
}
