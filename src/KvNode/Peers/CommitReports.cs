namespace KvNode.Peers;

/// <summary>
/// Chooses the few peers that hear of a commit at the next poll. The others hear with their routine probe. A node that
/// restarts greets every peer, so any of them can reveal a rollback.
/// </summary>
internal static class CommitReports
{
    public const int Count = 3;

    /// <summary>
    /// Peers of other zones come first, since a zone's disks may be rolled back together. Among them, those that have
    /// waited longest are due for a routine probe soon, so in a large ring the report costs hardly a message.
    /// </summary>
    /// <param name="live">The peers that are up, and that may be told of this node's commits.</param>
    /// <returns>The chosen peers that have not heard of the last commit yet.</returns>
    public static IEnumerable<RingMember> Recipients(IEnumerable<Candidate> live) => live
        .OrderBy(peer => peer.IsInOwnZone).ThenByDescending(peer => peer.IsTold).ThenBy(peer => peer.LastExchange)
        .Take(Count).Where(peer => !peer.IsTold).Select(peer => peer.Member);

    /// <param name="LastExchange">See <see cref="ProbeSchedule.LastExchange"/>.</param>
    internal readonly record struct Candidate(RingMember Member, bool IsInOwnZone, bool IsTold, TimeSpan? LastExchange);
}
