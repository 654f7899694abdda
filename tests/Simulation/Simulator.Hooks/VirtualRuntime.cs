namespace Simulator.Hooks;

/// <summary>Where the woven assemblies get time and chance from: the real ones without a simulated world.</summary>
public static class VirtualRuntime
{
    /// <summary>Null without a simulated world.</summary>
    public static IVirtualRuntime? Current { get; set; }

    internal static TimeProvider Time => Current?.Time ?? TimeProvider.System;

    internal static Random Random => Current?.Random ?? Random.Shared;

    /// <summary>Waits for as long as the simulation can go on; without one the caller waits.</summary>
    internal static void WaitFor(Task task)
    {
        if (!task.IsCompleted)
            Current?.WaitUntil(() => task.IsCompleted);
    }
}
