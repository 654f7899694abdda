using KvMessages.Peer;

namespace KvNode.Membership;

/// <summary>
/// Tracks the shortest <c>kv.tombstones.gc-grace</c> of this node and its peers. That grace decides how old a value may
/// be before a ring that lacks it treats it as deleted. A node checks the data that it brings into a ring against it.
/// </summary>
/// <param name="own">Null = this node's tombstones stay.</param>
internal sealed class RingGrace(TimeSpan? own)
{
    private readonly Lock _lock = new();

    public TimeSpan? Own { get; } = own;

    /// <summary>The shortest grace period of this node and those it has heard in this run; null = no limit.</summary>
    public TimeSpan? Shortest
    {
        get
        {
            lock (_lock)
                return field;
        }

        private set;
    } = own;

    /// <summary>Call it before acting on the message.</summary>
    public void Hear(RingMessage message)
    {
        lock (_lock)
        {
            if (Shortest is null || message.Grace < Shortest)
                Shortest = message.Grace;
        }
    }
}
