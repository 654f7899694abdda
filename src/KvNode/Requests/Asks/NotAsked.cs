namespace KvNode.Requests;

/// <summary>
/// Stands for the answer of a replica that was never sent the request: it has certainly not done what was asked.
/// </summary>
public sealed record NotAsked(string Reason) : ReplicaReply
{
    /// <summary>The ring has shrunk, and has no node for this replica.</summary>
    public static readonly NotAsked NoSuchNode = new("the ring now has fewer nodes than the request needs");

    /// <summary>The key may have other replicas in the current ring, so the request must start over.</summary>
    public static readonly NotAsked Moved = new("the ring has changed");
}
