namespace KvNode.Ring;

/// <summary>The node has saved the changed ring, and works with it. Also sent to the event stream.</summary>
/// <param name="Version">The ring's version.</param>
internal sealed record RingChanged(ulong Version);
