namespace KvSimulation.Tests.Support;

/// <summary>Makes a machine sick, and well again.</summary>
internal sealed class SickNode(SimulationWorld world, Machine machine, IReadOnlyList<Machine> others)
{
    private static readonly (TimeSpan, TimeSpan) Long = Around(milliseconds: 200);
    private static readonly (TimeSpan, TimeSpan) Half = Around(milliseconds: 100);

    public void Suffer(Sickness sickness)
    {
        switch (sickness)
        {
            case Sickness.Stopped:
                machine.Hardware.Pause();
                break;
            case Sickness.SlowDisk:
                machine.Hardware.Disk.Times = new DiskTimes { Sync = Long };
                break;
            case Sickness.SlowBothWays:
                Delay(hearing: Half, speaking: Half);
                break;
            case Sickness.SlowToHear:
                Delay(hearing: Long, speaking: null);
                break;
            case Sickness.SlowToSpeak:
                Delay(hearing: null, speaking: Long);
                break;
        }
    }

    public void Recover()
    {
        machine.Hardware.Resume();
        machine.Hardware.Disk.Times = new DiskTimes();
        world.Network.HealAll();
    }

    private static (TimeSpan, TimeSpan) Around(int milliseconds) =>
        (TimeSpan.FromMilliseconds(milliseconds), TimeSpan.FromMilliseconds(1.05 * milliseconds));

    private void Delay((TimeSpan, TimeSpan)? hearing, (TimeSpan, TimeSpan)? speaking)
    {
        foreach (var other in others)
        {
            if (hearing is { } late)
                world.Network.Link(other.Hardware, machine.Hardware).Conditions = new LinkConditions { Delay = late };
            if (speaking is { } later)
                world.Network.Link(machine.Hardware, other.Hardware).Conditions = new LinkConditions { Delay = later };
        }
    }
}
