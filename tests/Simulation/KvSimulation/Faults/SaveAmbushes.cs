using KvSimulation.Plans;
using KvSimulation.Storage;

namespace KvSimulation.Faults;

/// <summary>Turns a <see cref="SaveAmbush"/> into ordinary faults when its save has come.</summary>
internal sealed class SaveAmbushes(SimulationWorld world, Cluster cluster)
{
    private static readonly TimeSpan ShortAbsence = TimeSpan.FromMilliseconds(200);

    /// <summary>Half of it is enough for the early nodes to start, find each other and attempt a refill.</summary>
    private static readonly TimeSpan LongAbsence = TimeSpan.FromSeconds(6);

    private readonly SimulationRandom _returns = world.Random("returns after a switch");

    /// <summary>When all nodes are back after the last missed switch. No other is staged until then.</summary>
    private TimeSpan _allBackAt;

    /// <param name="inject">Begins a fault of the given length.</param>
    public void Begin(SaveAmbush ambush, TimeSpan length, Action<Fault, TimeSpan> inject)
    {
        if (ambush is CrashAtSave crash)
            AwaitSave(crash, length, inject);
        else if (ambush is LossAtSwitch { Loss: var loss })
            cluster.Cues.Await<Saving>(ambush.Patience, saving => TryMissSwitch(saving, loss, length, inject));
    }

    private void AwaitSave(CrashAtSave crash, TimeSpan length, Action<Fault, TimeSpan> inject)
    {
        var skips = crash.Skips;
        cluster.Cues.Await<Saving>(crash.Patience, saving =>
        {
            if (saving.File != crash.File || saving.IsDone != crash.IsAfter || skips-- > 0)
                return false;
            var node = cluster.MachineAt(saving.Node.Name).Number;
            cluster.Reached.Add($"move: {crash}");
            Fault fault = crash.Kind == FaultKinds.Power ? new PowerLoss([node]) : new Crash(node);
            Strike(saving, () => inject(fault, length));
            return true;
        });
    }

    private bool TryMissSwitch(Saving saving, MemberChange loss, TimeSpan writing, Action<Fault, TimeSpan> inject)
    {
        var stale = cluster.MachineAt(saving.Node.Name);
        if (world.Now < _allBackAt || saving is not { File: SavedFile.Ring, IsDone: false }
            || cluster.Rings.Of(stale) is not { } saved || saved.Find(stale.Address) is not { IsMember: true }
            || IsSwitched(saved) || !IsSwitched(RingText.Read(saving.Text)) || !IsSwitched(cluster.Rings.Merged))
            return false;
        if (ChiefGainer(HashRing.Of(cluster.Rings.Merged), stale) is not { } gainer)
            return false;
        _allBackAt = world.Now + writing + LongAbsence;
        cluster.Reached.Add("move: switch missed");
        Strike(saving, () => inject(new Crash(stale.Number), writing + Absence(shortShare: 0.9)));
        world.After(writing, () => Lose(loss with { Target = cluster.MachineAt(gainer.Address).Number }, inject));
        return true;
    }

    private void Lose(MemberChange loss, Action<Fault, TimeSpan> inject)
    {
        cluster.Reached.Add($"move: {loss.Name} after a missed switch");
        inject(loss, Absence(shortShare: 0.9));
        foreach (var machine in cluster.InUse.Where(machine => !machine.Hardware.Process.IsDead))
            inject(new Crash(machine.Number), Absence(shortShare: 0.05));
    }

    /// <summary>A process cannot die within its own turn, so it is paused until that turn has ended.</summary>
    private void Strike(Saving saving, Action kill)
    {
        saving.Node.Pause();
        world.After(TimeSpan.Zero, kill);
    }

    private TimeSpan Absence(double shortShare) => _returns.Chance(shortShare)
        ? _returns.Between(TimeSpan.Zero, ShortAbsence)
        : _returns.Between(LongAbsence / 2, LongAbsence);

    /// <summary>The node that has gained the most partitions in which it forms quorums with the stale member.</summary>
    private static RingMember? ChiefGainer(HashRing switched, Machine stale)
    {
        if (switched.Find(stale.Address) is not { } staying)
            return null;
        return switched.Members.Where(member => member != staying && Gained(member) > 0).MaxBy(Gained);

        int Gained(RingMember member) => OwnedBy(member, switched).Except(OwnedBy(member, switched.Former!))
            .Intersect(OwnedBy(staying, switched)).Count();
    }

    private static IEnumerable<int> OwnedBy(RingMember member, HashRing placement) =>
        RingShares.OwnedBy(member, placement, placement.Copies ?? RingCopies.Usual);

    private static bool IsSwitched(RingState ring) => !RingMove.Former(ring).IsEmpty;
}
