namespace KvNode.Membership;

/// <summary>
/// Keeps two different switches from being merged, which would drop a placement that has acknowledged writes.
/// </summary>
/// <remarks>
/// A <em>witness</em> is a live member on its latest data folder. Every move waits for all witnesses, so no other
/// switch is recorded while one of them knows a switch. Any other node may hold a switch that the witnesses have lost
/// and gone on without, and so its word alone does not count. docs/design/ring.md has the argument.
/// <para>A forgotten switch is adopted by the live member with the lowest ordinal, once the other members have reported
/// its version of the ring and the holder has merged that ring. The ring must be at rest, or its copying must wait for
/// the holder, so that no other switch can be recorded meanwhile. A cancelled joiner then leaves by a move of its
/// own.</para>
/// <para>A member that is being refilled fetches nothing until a switch is seconded.</para>
/// </remarks>
internal static class SwitchRules
{
    /// <summary>Merges a peer's ring into this node's, and leaves out a switch that may be forgotten.</summary>
    /// <param name="its">The ring of the <paramref name="sender"/>.</param>
    /// <param name="consent">Knows which versions the other nodes have reported.</param>
    /// <param name="isRefilled">Whether this node has refilled the data folder of that incarnation.</param>
    public static RingState Merge(
        RingState own, string self, RingState its, string sender, RingConsent consent, Func<long, bool> isRefilled)
    {
        var bare = own.Merge(RingMove.WithoutSwitch(its));
        // The sender's switch is doubted if the sender has lost data since, or if this node has and nobody seconds it.
        var isDoubted = IsOnOldFolder(sender, its, own)
            || (LossOf(self, bare) is { } loss && !isRefilled(loss) && !IsSeconded(self, bare, its, sender, consent));
        var heard = isDoubted ? RingMove.WithoutSwitch(its) : Witnessed(its, sender);
        // This node drops its own switch if its folder is outdated, or if it is no member and has heard of a later one.
        var givesWay = IsOnOldFolder(self, own, its)
            || (!IsMember(self, own) && RingMove.IsAhead(heard, RingMove.WithoutSwitch(own)));
        var merged = (givesWay ? RingMove.WithoutSwitch(own) : own).Merge(heard);
        // A switch that was left out is taken after all, if the members cannot have recorded a different one.
        var isAdopted = heard.Version != its.Version && its.Includes(merged)
            && CannotSwitchWithout(sender, merged) && consent.SpeaksForMembers(merged);
        return isAdopted ? its : merged;
    }

    /// <summary>The ring with which a node starts, if it has entered the ring of the source.</summary>
    public static RingState Enter(RingState ring, string self, string source) =>
        LossOf(self, ring) is null ? Witnessed(ring, source) : RingMove.WithoutSwitch(ring);

    /// <summary>A node's ring, with its switch only if that node is a member.</summary>
    private static RingState Witnessed(RingState ring, string holder) =>
        IsMember(holder, ring) ? ring : RingMove.WithoutSwitch(ring);

    /// <summary>The incarnation of a member that has lost data; null for any other node.</summary>
    private static long? LossOf(string node, RingState ring) =>
        IsMember(node, ring) && ring.Find(node) is { HasLostData: true } lost ? lost.Incarnation : null;

    /// <summary>
    /// An emptied member cannot tell a witness from a node that has yet to learn of its own rollback or removal. So a
    /// second member must hold the switch, or all others must have shown that they hold no different one.
    /// </summary>
    /// <param name="bare">This node's ring, with all of the sender's but its switch.</param>
    private static bool IsSeconded(string self, RingState bare, RingState its, string sender, RingConsent consent)
    {
        var versions = bare.Present.Select(node => node.Address)
            .Where(node => node != self && node != sender && IsMember(node, bare)).Select(consent.VersionOf).ToList();
        return versions.Contains(its.Version) || versions.TrueForAll(version => version == bare.Version);
    }

    /// <summary>Whether the node was a member before the switch of its own ring, if that has one.</summary>
    private static bool IsMember(string node, RingState its) =>
        its.Find(node) is { Status: RingStatus.Up or RingStatus.Departing, IsDead: false };

    private static bool IsOnOldFolder(string node, RingState its, RingState other) =>
        other.Find(node)?.Incarnation > its.Find(node)?.Incarnation;

    /// <summary>Whether the ring is at rest, or its copying waits for the node.</summary>
    private static bool CannotSwitchWithout(string node, RingState ring) => RingMove.NextLayout(ring) is { } next
        ? next.Members.Any(member => member.Address == node)
        : RingMove.FormerLayout(ring) is null;
}
