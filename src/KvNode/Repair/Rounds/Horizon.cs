using KvNode.Repair.Exchange;

namespace KvNode.Repair.Rounds;

/// <summary>
/// The versions below which tombstones may go. It takes two repairs with all nodes. The first raises their cutoff, so
/// that nothing older enters the ring any more. The second then leaves all owners equal below that cutoff.
/// </summary>
internal static class Horizon
{
    /// <summary>The cutoff rises in steps, because each rise makes the nodes list their partitions.</summary>
    public static TimeSpan Step(TimeSpan grace) => grace / 10;

    /// <param name="now">Milliseconds since the Unix epoch.</param>
    /// <param name="grace">Null = tombstones stay.</param>
    /// <param name="highest">The newest version in the ring. A fast clock raises the cutoff no further.</param>
    public static Version Cutoff(long now, TimeSpan? grace, Version highest)
    {
        if (grace is not { } age || highest == Version.None)
            return Version.None;
        return Version.Of(Math.Min(EndOfGrace(now, age), highest.Milliseconds + 1), 0, 0);
    }

    /// <summary>Tombstones from before this time are past their grace. It is a multiple of the step.</summary>
    /// <param name="now">Milliseconds since the Unix epoch, like the result.</param>
    public static long EndOfGrace(long now, TimeSpan grace)
    {
        var old = Math.Max(0, now - (long)grace.TotalMilliseconds);
        var step = (long)Step(grace).TotalMilliseconds;
        return old - (old % step);
    }

    /// <summary>
    /// The version that a repair with all nodes settles for this participant; none = its old one stays.
    /// </summary>
    /// <param name="all">Every node of the ring, as it was before the repair.</param>
    public static Version Settled(Participant[] all, Participant participant)
    {
        // The repair completes only the owners, so any other copy may lack a key that is alive.
        if (!participant.IsOwner)
            return Version.None;
        // That copy may hold a deleted value, and the tombstones have to stay until it is cleaned up.
        if (Array.Exists(all, MayBeStale))
            return Version.None;
        // No node has accepted a write below the lowest cutoff since the repair began, so the repair has seen them all.
        return all.Min(one => one.Summary.Mark.Cutoff);
    }

    /// <summary>
    /// The time that a repair with all nodes records for this participant; 0 = its old one stays. A restore relies on
    /// it, so it must not vouch for rows that only wait for their cleanup.
    /// </summary>
    public static long RepairedAt(long began, Participant participant) => MayBeStale(participant) ? 0 : began;

    /// <summary>The repair has only read this copy, and has not refreshed its rows.</summary>
    private static bool MayBeStale(Participant participant) =>
        participant is { Role: Role.Source, Summary.Root.Hash: not 0 };
}
