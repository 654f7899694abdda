namespace KvNode.Membership;

/// <summary>
/// Keeps two different switches from being merged, which would drop a placement that has acknowledged writes.
/// </summary>
/// <remarks>
/// A <em>witness</em> is a live member on its latest data folder. Every move waits for all witnesses, so no other
/// switch is recorded while one of them knows a switch. Any other node may hold a switch that the witnesses have lost
/// and gone on without, and so its word alone does not count. docs/design/ring.md has the whole argument.
/// </remarks>
internal static class SwitchRules
{
    /// <summary>Merges a peer's ring into this node's, and leaves out a switch that may be forgotten.</summary>
    /// <param name="its">The ring of the <paramref name="sender"/>.</param>
    /// <param name="speaksForMembers">See <see cref="RingConsent.SpeaksForMembers"/>.</param>
    public static RingState Merge(
        RingState own, string self, RingState its, string sender, Func<RingState, bool> speaksForMembers)
    {
        var heard = IsOnOldFolder(sender, its, own) ? RingMove.WithoutSwitch(its) : Witnessed(its, sender);
        var givesWay = IsOnOldFolder(self, own, its)
            || (!IsMember(self, own) && RingMove.IsAhead(heard, RingMove.WithoutSwitch(own)));
        var merged = (givesWay ? RingMove.WithoutSwitch(own) : own).Merge(heard);
        var isAdopted = heard.Version != its.Version && its.Includes(merged)
            && CannotSwitchWithout(sender, merged) && speaksForMembers(merged);
        return isAdopted ? its : merged;
    }

    /// <summary>A node's ring, with its switch only if that node is a member.</summary>
    public static RingState Witnessed(RingState ring, string holder) =>
        IsMember(holder, ring) ? ring : RingMove.WithoutSwitch(ring);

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
