namespace KvNode.Lifecycle;

/// <summary>Where a node is between its start and its stop.</summary>
internal enum NodeState
{
    Starting,
    Ready,
    NotReady,
    Stopping,
}
