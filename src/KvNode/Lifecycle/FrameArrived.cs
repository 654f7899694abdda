using KvMessages.Wire;

namespace KvNode.Lifecycle;

/// <summary>What <see cref="IRemoting.DeliverFramesTo"/> delivers.</summary>
/// <param name="Node">The sender, as <c>host:port</c>.</param>
internal sealed record FrameArrived(string Node, ValueFrame Frame);
