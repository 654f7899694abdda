namespace KvNode.Lifecycle;

/// <summary>The names that reports have for a <see cref="NodeState"/>.</summary>
internal static class NodeStates
{
    public static string NameOf(NodeState state) => state switch
    {
        NodeState.Starting => "starting",
        NodeState.Ready => "ready",
        NodeState.NotReady => "not-ready",
        _ => "stopping",
    };

    /// <summary>A state that a later release has added counts as not ready, so nobody relies on the node.</summary>
    public static NodeState Parse(string name) =>
        Enum.GetValues<NodeState>().FirstOrDefault(state => NameOf(state) == name, NodeState.NotReady);
}
