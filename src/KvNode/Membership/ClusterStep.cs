namespace KvNode.Membership;

/// <summary>What a node does next about its cluster membership.</summary>
internal abstract record ClusterStep;

internal sealed record Stay : ClusterStep;

/// <summary>Begins a cluster that others can join.</summary>
internal sealed record Form : ClusterStep;

/// <param name="Address">Address of a member.</param>
internal sealed record Join(string Address) : ClusterStep;

/// <summary>Abandons the current cluster, to join another as a new member.</summary>
internal sealed record Rejoin : ClusterStep;
