namespace KvNode.Membership;

/// <summary>Decides whether a node gives up its ring for another ring that lists it as a member or a joiner.</summary>
internal static class JoinRules
{
    /// <param name="own">The node's ring.</param>
    /// <param name="other">
    /// The ring of the <paramref name="caller"/>, a node that has contacted this one. The two rings cannot be merged.
    /// </param>
    public static JoinVerdict Judge(RingState own, RingState other, string self, string caller, bool hasData)
    {
        var isAlone = own.Nodes.Length == 1;
        // An operator has invited this lone node. With data, it goes only if it is started with --join.
        if (isAlone && other.Find(self) is { Status: RingStatus.Joining, IsWanted: true })
            return hasData ? JoinVerdict.Stay : JoinVerdict.Join;
        // The other ring has never known this node as a member.
        if (RingLineage.KnownMember(other, self) is null)
            return JoinVerdict.Stay;
        // An emptied member has begun a ring of one. It returns, unless its data is older than its membership.
        if (isAlone)
            return hasData && RingLineage.IsSuperseded(own, other, self) ? JoinVerdict.Stay : JoinVerdict.Rejoin;
        // All founders have lost their data, and have founded a new ring before a later member could contact them.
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
