namespace Simulator;

/// <summary>Something that happens at a time, unless it is called off before.</summary>
/// <param name="action">what happens</param>
/// <param name="process">to whom; null to the world itself. A process that is stopped gets it later, a dead one
/// never.</param>
internal sealed class WorldEvent(Action action, SimulatedProcess? process)
{
    public long Time { get; set; }

    /// <summary>Orders events of one time by their making.</summary>
    public long Number { get; set; }

    /// <summary>The place in the queue; -1 outside of it.</summary>
    public int Place { get; set; } = -1;

    /// <summary>Of a timer: <see cref="NodeClock.Omitted"/> when its time was set. Null for other events.</summary>
    public long? Omitted { get; set; }

    public SimulatedProcess? Process => process;

    public void Happen() => action();
}
