using KvNode.Repair.Exchange;

namespace KvNode.Repair.Rounds;

/// <summary>
/// The versions below which tombstones may go. It takes two repairs with all nodes. The first raises their floor, so
/// that nothing older enters the ring any more. The second then leaves all owners equal below that floor.
/// </summary>
internal static class Horizon
{
    /// <summary>The floor rises in steps, because each rise makes the nodes list their partitions.</summary>
    public static TimeSpan Step(TimeSpan grace) => grace / 10;

    /// <param name="now">Milliseconds since the Unix epoch.</param>
    /// <param name="grace">Null = tombstones stay.</param>
    /// <param name="highest">The newest version in the ring. A clock that is ahead raises the floor no further.</param>
    public static Version Floor(long now, TimeSpan? grace, Version highest)
    {
        if (grace is not { } age || highest == Version.None)
            return Version.None;
        var (old, step) = (Math.Max(0, now - (long)age.TotalMilliseconds), (long)Step(age).TotalMilliseconds);
        return Version.Of(Math.Min(old - (old % step), highest.Milliseconds + 1), 0, 0);
    }

    /// <param name="all">Every node of the ring, as it was before the repair.</param>
    public static Version Settled(Party[] all, Party party) =>
        party.IsOwner && !Array.Exists(all, MayBeStale) ? all.Min(one => one.Summary.Mark.Floor) : Version.None;

    private static bool MayBeStale(Party party) => party is { Role: Role.Source, Summary.Root.Hash: not 0 };
}
