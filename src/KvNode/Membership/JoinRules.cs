using KvNode.Ring;

namespace KvNode.Membership;

/// <summary>Decides whether a node gives up its ring for another one that counts on it.</summary>
internal static class JoinRules
{
    /// <param name="own">The node's ring.</param>
    /// <param name="other">The ring of the <paramref name="caller"/>, which is foreign to it.</param>
    public static JoinVerdict Judge(RingState own, RingState other, string self, string caller, bool hasData)
    {
        var isAlone = own.Nodes.Length == 1;
        if (isAlone && other.Find(self) is { Status: RingStatus.Joining, IsWanted: true })
            return hasData ? JoinVerdict.Stay : JoinVerdict.Join;
        if (RingLineage.KnownMember(other, self) is null)
            return JoinVerdict.Stay;
        if (isAlone)
            return hasData && RingLineage.IsSuperseded(own, other, self) ? JoinVerdict.Stay : JoinVerdict.Rejoin;
        // All founders were emptied, and have founded the ring anew before a later member could call.
        var isFoundedAnew = !own.HasChanged && own.Find(caller) is null && !RingLineage.IsSuperseded(own, other, self);
        return isFoundedAnew && !hasData ? JoinVerdict.Rejoin : JoinVerdict.Stay;
    }
}

internal enum JoinVerdict
{
    Stay,

    /// <summary>An operator has told the other ring to take this node in.</summary>
    Join,

    /// <summary>The node was a member of the other ring, and has lost its data folder.</summary>
    Rejoin,
}
