using Akka.Cluster;

namespace KvNode.Admin.Pbm.Palettes;

/// <summary>Formats the output of the <c>cluster</c> commands.</summary>
internal static class ClusterText
{
    /// <summary>One line per member (address, roles, status, reachability, version), then the count.</summary>
    public static string Show(ClusterEvent.CurrentClusterState state) => string.Join('\n',
        state.Members.Select(member => Line(member, state.Unreachable.Contains(member)))
            .Append($"Count: {Nodes(state.Members.Count)}"));

    public static string Status(Member self, ClusterEvent.CurrentClusterState state) =>
        $"""
        This node: {Line(self, isUnreachable: false)}
        Leader: {Leader(state)}
        Members: {Nodes(state.Members.Count)}, {state.Unreachable.Count} unreachable
        """;

    public static string Leader(ClusterEvent.CurrentClusterState state) => state.Leader?.ToString() ?? "none";

    /// <summary>Null for events that are not shown.</summary>
    public static string? News(ClusterEvent.IClusterDomainEvent news) => news switch
    {
        ClusterEvent.MemberRemoved removed => $"{removed.Member.Address} removed (was {Name(removed.PreviousStatus)})",
        ClusterEvent.IMemberEvent changed => $"{changed.Member.Address} {Name(changed.Member.Status)}",
        ClusterEvent.UnreachableMember lost => $"{lost.Member.Address} unreachable",
        ClusterEvent.ReachableMember found => $"{found.Member.Address} reachable again",
        ClusterEvent.LeaderChanged leads => $"leader: {leads.Leader?.ToString() ?? "none"}",
        _ => null,
    };

    public static string Nodes(int count) => count == 1 ? "1 node" : $"{count} nodes";

    private static string Line(Member member, bool isUnreachable) => string.Join(" | ",
        member.Address, $"[{string.Join(", ", member.Roles.Order(StringComparer.Ordinal))}]", Name(member.Status),
        isUnreachable ? "unreachable" : "", member.AppVersion);

    private static string Name(MemberStatus status) =>
        status == MemberStatus.WeaklyUp ? "weakly up" : status.ToString().ToLowerInvariant();
}
