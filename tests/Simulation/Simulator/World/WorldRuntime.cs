using Simulator.Hooks;

namespace Simulator;

/// <summary>What the woven assemblies of Akka.NET are given: that of the process whose code runs.</summary>
internal sealed class WorldRuntime(SimulationWorld world) : IVirtualRuntime
{
    public TimeProvider Time => Running.TimeProvider;

    public Random Random => Running.Random;

    private SimulatedProcess Running => SimulatedProcess.Running ?? world.Own;

    public void WaitUntil(Func<bool> condition) => Running.WaitUntil(condition);
}
