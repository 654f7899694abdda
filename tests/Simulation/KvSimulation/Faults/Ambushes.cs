using Akka.Remote;
using KvMessages.Replica;
using KvSimulation.Plans;

namespace KvSimulation.Faults;

/// <summary>Turns an <see cref="Ambush"/> into an ordinary fault when its moment has come.</summary>
internal sealed class Ambushes(SimulationWorld world, Cluster cluster)
{
    /// <summary>A flushed state is ahead of its journal only until the next sync.</summary>
    private static readonly TimeSpan LookInterval = TimeSpan.FromMilliseconds(10);

    private static readonly TimeSpan RefillLookInterval = TimeSpan.FromMilliseconds(30);

    /// <param name="length">Of the fault, once it has begun.</param>
    public void Begin(Ambush ambush, TimeSpan length, Action<Fault> inject)
    {
        switch (ambush)
        {
            case FaultAtForward:
                cluster.Cues.Await<ForwardTransaction>(
                    ambush.Patience, forward => TryStrike(forward, ambush.Kind, length, inject));
                break;
            case LostWrite loss:
                cluster.Cues.Await<WriteReplica>(ambush.Patience, write => TryLose(write, loss, inject));
                break;
            case PowerLossAfterRefill:
                AwaitRefill(world.Now + ambush.Patience, refilling: [], inject);
                break;
            case PowerLossAfterFlush when !cluster.HasBufferedTables:
                AwaitFlush(world.Now + ambush.Patience, inject);
                break;
        }
    }

    private Machine Sender => cluster.MachineAt(SimulatedProcess.Running!.Node!.Name);

    private bool TryStrike(ForwardTransaction forward, FaultKinds kind, TimeSpan length, Action<Fault> inject)
    {
        var target = cluster.Machines.FirstOrDefault(
            machine => machine.Node is { } node && (uint)AddressUidExtension.Uid(node.System) == forward.TargetRun);
        if (target is null
            || (kind == FaultKinds.Pause && forward.Until > target.Node!.System.Scheduler.MonotonicClock + length))
            return false;
        inject(kind switch
        {
            FaultKinds.Pause => new Pause(target.Number),
            FaultKinds.Stop => new Stop(target.Number),
            FaultKinds.Ring => new RingChange(target.Number),
            _ => new BadLink(Sender.Number, target.Number, Loss: 0, Duplication: 1, Reordering: 0, TimeSpan.Zero),
        });
        return true;
    }

    private bool TryLose(WriteReplica write, LostWrite loss, Action<Fault> inject)
    {
        if (Sender.Number != loss.Sender || !write.Key.Equals(Key.Of(loss.Key)))
            return false;
        inject(new BadLink(loss.Receiver, loss.Sender, Loss: 1, Duplication: 0, Reordering: 0, TimeSpan.Zero));
        return true;
    }

    /// <param name="refilling">The machines that were not whole at the last look.</param>
    private void AwaitRefill(TimeSpan until, List<Machine> refilling, Action<Fault> inject)
    {
        if (refilling.Find(machine => !machine.Hardware.Process.IsDead && cluster.Rings.IsWhole(machine)) is { } one)
        {
            cluster.Reached.Add("async: power loss after a refill");
            inject(new PowerLoss([one.Number]));
        }
        else if (world.Now + RefillLookInterval < until)
        {
            var ring = cluster.Rings.Merged;
            var lost = cluster.InUse.Where(machine => ring.Find(machine.Address) is { HasLostData: true })
                .Where(machine => !cluster.Rings.IsWhole(machine)).ToList();
            world.After(RefillLookInterval, () => AwaitRefill(until, lost, inject));
        }
    }

    private void AwaitFlush(TimeSpan until, Action<Fault> inject)
    {
        if (cluster.Machines.FirstOrDefault(machine => machine.IsUp && JournalTails.IsBehindState(machine)) is { } one)
            inject(new PowerLoss([one.Number]));
        else if (world.Now + LookInterval < until)
            world.After(LookInterval, () => AwaitFlush(until, inject));
    }
}
