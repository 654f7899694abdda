namespace KvSimulation.Running;

/// <summary>A machine's wall clock, which remembers its jumps. Milliseconds since the Unix epoch.</summary>
internal sealed class WallClock(NodeClock clock)
{
    private long _highest;

    public long Now => clock.Now.ToUnixTimeMilliseconds();

    /// <summary>The most that it has ever shown, without its <see cref="FarError"/>.</summary>
    public long Highest => Math.Max(_highest, Now - (long)FarError.TotalMilliseconds);

    /// <summary>The part of its error that the other nodes see through; negative = behind.</summary>
    public TimeSpan FarError { get; private set; }

    public void Jump(TimeSpan by)
    {
        _highest = Highest;
        clock.Jump(by);
    }

    /// <summary>Sets it forward to this time, unless it is later. A far error stays on top.</summary>
    public void AdvanceTo(long time) =>
        Jump(TimeSpan.FromMilliseconds(Math.Max(0, time - Now + (long)FarError.TotalMilliseconds)));

    /// <summary>As <see cref="Jump"/>, and back with the negative time.</summary>
    public void JumpFar(TimeSpan by)
    {
        Jump(by);
        FarError += by;
    }
}
