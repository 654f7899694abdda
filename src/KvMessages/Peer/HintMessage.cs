namespace KvMessages.Peer;

/// <summary>Messages between a node that has just started and the nodes that keep hints for it.</summary>
/// <param name="Node">The sender, as <c>host:port</c>.</param>
public abstract record HintMessage(string Node);

/// <summary>The sender has started and asks for its hints now. The answer is <see cref="HintsDelivered"/>.</summary>
public sealed record HintsPlease(string Node) : HintMessage(Node);

/// <summary>The sender has no hints left for the node that asked.</summary>
/// <param name="Count">How many hints it has delivered.</param>
public sealed record HintsDelivered(string Node, int Count) : HintMessage(Node);
