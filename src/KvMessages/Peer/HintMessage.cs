namespace KvMessages.Peer;

/// <summary>Messages between a node that has just started and the nodes that keep hints for it.</summary>
/// <param name="Node">The sender, as <c>host:port</c>.</param>
public closed record HintMessage(string Node);

/// <summary>The sender has started and asks for its hints now. The answer is <see cref="HintsDelivered"/>.</summary>
public sealed record HintsPlease(string Node) : HintMessage(Node)
{
    /// <summary>
    /// If not null, the sender has hints for the receiver instead. True asks for a turn to deliver them, and false
    /// gives it up.
    /// </summary>
    internal bool? WantsTurn { get; init; }
}

/// <summary>The sender has no hints left for the node that asked.</summary>
/// <param name="Count">How many hints it has delivered.</param>
public sealed record HintsDelivered(string Node, int Count) : HintMessage(Node)
{
    /// <summary>If not null, this says only whether the receiver may deliver its hints to the sender now.</summary>
    internal bool? HasTurn { get; init; }
}
