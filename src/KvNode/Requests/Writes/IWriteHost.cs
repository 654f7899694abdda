namespace KvNode.Requests;

/// <summary>Carries the messages of a <see cref="PlainWrite"/>. No method calls back before it has returned.</summary>
internal interface IWriteHost
{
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
    /// <param name="isTraceable">Only the plan's present replicas may hold it.</param>
    void FinishByBallot(Version version, bool isTraceable, TimeSpan until);
}
