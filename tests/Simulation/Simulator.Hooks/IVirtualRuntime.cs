namespace Simulator.Hooks;

/// <summary>What a simulated process has in place of a clock, timers, chance and threads.</summary>
public interface IVirtualRuntime
{
    TimeProvider Time { get; }

    Random Random { get; }

    /// <summary>Code blocks until the condition holds; what it waits for goes on meanwhile.</summary>
    void WaitUntil(Func<bool> condition);
}
