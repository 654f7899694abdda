namespace KvNode.Membership;

/// <summary>What a node does about its place in a cluster.</summary>
internal abstract record ClusterStep;

internal sealed record Stay : ClusterStep;

/// <summary>Begins a cluster that others can join.</summary>
internal sealed record Form : ClusterStep;

/// <param name="Address">Address of a member.</param>
internal sealed record Join(string Address) : ClusterStep;

/// <summary>Gives up its place, to join another cluster as somebody new.</summary>
internal sealed record Rejoin : ClusterStep;
