using KvNode.Clock;

namespace KvNode.Health;

/// <summary>
/// A node coordinates no write while its clock cannot save its ceiling. That file is in the data folder even if the
/// journal is not, so commits do not prove it. The clock saves all the time, and its saves serve as the probes.
/// </summary>
internal sealed class CeilingCheck(HybridClock clock, TimeSpan deadline)
{
    private long? _reached;

    public ProbeHistory History { get; } = new(deadline);

    public void OnTick()
    {
        if (!History.OnTick())
            return;
        var before = _reached;
        _reached = clock.ReachedCeiling;
        if (_reached is null || _reached > before)
            History.OnSucceeded(TimeSpan.Zero);
        else
            History.OnFailed($"the clock cannot save its ceiling in the data folder: {clock.Fault ?? "a save hangs"}");
    }
}
