using KvNode.Lifecycle;

namespace KvNode.Clock;

/// <summary>Starts the clock that stamps versions. Read <see cref="HybridClock"/> next.</summary>
internal static class ClockStartup
{
    /// <param name="ordinal">This node's number in the ring.</param>
    /// <param name="members">How many nodes the ring has.</param>
    /// <param name="ring">The ring's id.</param>
    /// <exception cref="IOException">The ceiling cannot be read.</exception>
    /// <exception cref="InvalidDataException">A file of the clock is damaged.</exception>
    public static HybridClock Start(
        NodeContext node, ClockSettings settings, ICeilingStore ceiling, ILoneStore provisional, int ordinal,
        int members, ulong ring)
    {
        var clock = new HybridClock(node.Time, ceiling, ordinal, settings, provisional);
        var own = clock.WallClock() - clock.Steady;
        clock.Follow(new ClockPoll(members, clock.Steady, own, Peers: []) { IsAnswered = members == 1, Ring = ring });
        node.System.RegisterOnTermination(clock.Dispose);
        return clock;
    }
}
