using KvMessages.Replica;

namespace KvNode.Requests;

/// <summary>
/// Stands for the answer of a replica that was never sent the question: it has certainly not done what was asked.
/// </summary>
public sealed record NotAsked(string Reason) : ReplicaReply
{
    /// <summary>In the place of a replica for which the ring has no node any more.</summary>
    public static readonly NotAsked NoSuchNode = new("the ring has fewer nodes by now");

    /// <summary>By the ring of now the key may have other replicas: all of the request is to begin anew.</summary>
    public static readonly NotAsked Moved = new("the ring has changed");
}
