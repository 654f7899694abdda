namespace KvNode.Requests;

/// <summary>
/// What a <see cref="PlainWrite"/> needs of its node: its request, its replicas, and a carrier for its messages.
/// Replicas are positions in the preference list. No method calls back before it has returned.
/// </summary>
internal interface IWriteHost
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

    /// <summary>Arranges for <see cref="PlainWrite.OnDeadline"/>.</summary>
    /// <returns>When that is due, by the clock of <see cref="ReplicaRequest.Deadline"/>.</returns>
    TimeSpan StartDeadline();

    /// <summary>Asks a quorum for the key's version, for <see cref="PlainWrite.OnProbed"/>.</summary>
    void Probe(TimeSpan until);

    /// <summary>Arranges for <see cref="PlainWrite.OnAlarm"/>.</summary>
    void SetAlarm(TimeSpan pause);

    /// <summary>The answer goes to <see cref="PlainWrite.OnAnswer"/>.</summary>
    void Ask(int round, int replica, ReplicaRequest request);

    void Answer(ClientReply reply);

    /// <summary>Hands the request over to a ballot, which answers the client.</summary>
    /// <param name="version">The only version of the write that may still surface.</param>
    /// <param name="isTraceable">Only the present replicas may hold it.</param>
    void FinishByBallot(Version version, bool isTraceable, TimeSpan until);
}
