using KvNode.Lifecycle;

namespace KvNode.Clock;

/// <summary>Starts the clock that stamps versions. Read <see cref="HybridClock"/> next.</summary>
internal static class ClockStartup
{
    /// <param name="ordinal">This node's number in the ring.</param>
    /// <param name="members">How many nodes the ring has.</param>
    /// <exception cref="IOException">The ceiling cannot be read.</exception>
    /// <exception cref="InvalidDataException">A file of the clock is damaged.</exception>
    public static HybridClock Start(
        NodeContext node, ClockSettings settings, ICeilingStore ceiling, ILoneStore provisional, int ordinal,
        int members)
    {
        var clock = new HybridClock(node.Time, ceiling, ordinal, settings, provisional);
        if (members == 1)
            clock.Comparison = ClockComparison.Alone;
        node.System.RegisterOnTermination(clock.Dispose);
        return clock;
    }
}
