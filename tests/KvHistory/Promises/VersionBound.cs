namespace KvHistory.Promises;

/// <summary>
/// Which versions nodes whose clocks are right take. The upper 44 bits of a version are milliseconds since the Unix
/// epoch, by the clock of the node that made it.
/// </summary>
/// <param name="Epoch">The time of day when the operations' clock showed 0.</param>
/// <param name="MaxDrift">Versions further ahead than this are refused.</param>
public sealed record VersionBound(DateTimeOffset Epoch, TimeSpan MaxDrift)
{
    private const int CounterAndNodeBits = 20;

    /// <param name="ticks">A time on the operations' clock.</param>
    /// <returns>No version that is taken then is above it.</returns>
    public ulong HighestAt(long ticks)
    {
        var milliseconds = (ulong)(Epoch + new TimeSpan(ticks) + MaxDrift).ToUnixTimeMilliseconds();
        return (milliseconds + 1 << CounterAndNodeBits) - 1;
    }
}
