namespace KvNode.Requests;

/// <summary>
/// A <see cref="PlainWrite"/>'s request and its place in the ring. Replicas are positions in the preference list.
/// </summary>
internal interface IWritePlan
{
    ClientRequest Request { get; }

    Quorum Quorum { get; }

    /// <summary>The ring version to send to the replicas.</summary>
    ulong RingVersion { get; }

    TimeSpan RetryAfter { get; }

    /// <summary>Whether a quorum is asked for the key's version before the write is stamped.</summary>
    bool AsksForVersion { get; }

    /// <summary>Whether enough of the replicas are up.</summary>
    bool HasQuorum { get; }

    /// <summary>Whether a ballot would use the same replicas, and the ring allows one.</summary>
    bool SuitsBallot { get; }

    /// <summary>Whether a move is copying data to new owners.</summary>
    bool IsMoving { get; }

    string NameOf(int replica);

    /// <summary>Chooses the quorum and the replicas again, from the current ring.</summary>
    void Renew();

    void HintMissed(Entry entry, IReadOnlyList<int> replicas);

    /// <summary>Leaves hints for the nodes that a move under way will make owners of the key.</summary>
    void HintNewOwners(Entry entry);
}
