using KvMessages.Peer;

namespace KvNode.Peers;

/// <summary>
/// Remembers how far each peer's data has come, and checks this node's data against what the peers remember of it.
/// Thread-safe. Nodes are named by <c>host:port</c>.
/// </summary>
internal interface IRollbackDetector
{
    /// <summary>Raised, on any thread, when this node has new progress to report.</summary>
    event Action? Advanced;

    /// <summary>What a hello or its answer tells the node of this one's progress; null = nothing yet.</summary>
    FolderProgress? OwnFor(string node);

    /// <summary>What a hello or its answer tells the node of its own progress; null = none is known.</summary>
    FolderProgress? SeenOf(string node);

    /// <summary>Takes the two values from the node's message.</summary>
    void Hear(string node, FolderProgress? own, FolderProgress? seen);

    /// <summary>Whether the node has said in this run what it remembers of this one.</summary>
    bool HasHeard(string node);
}
