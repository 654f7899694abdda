namespace KvNode.Ballots;

/// <summary>
/// Carries the messages of a <see cref="ConditionalWrite"/>, and keeps its timers. No method calls back before it has
/// returned.
/// </summary>
internal interface IBallotHost
{
    /// <summary>The time of a monotonic clock.</summary>
    TimeSpan Now { get; }

    bool IsAlarmSet { get; }

    /// <summary>
    /// Has the ring's level raised. <see cref="ConditionalWrite.OnLevelReached"/> or
    /// <see cref="ConditionalWrite.OnFailure"/> follows by the deadline.
    /// </summary>
    void RaiseLevel();

    /// <summary>Starts the deadline's timer, and queues for <see cref="ConditionalWrite.OnTurn"/>.</summary>
    /// <returns>Null if the ballots only close a promise, since those skip the queue.</returns>
    Turn? EnterQueue();

    /// <summary>Gives the turn to the next request.</summary>
    void LeaveQueue();

    /// <summary>Extends the deadline of further requests to replicas, unless it is later already.</summary>
    void ExtendDeadline(TimeSpan until);

    /// <summary>
    /// Arranges for another <see cref="ConditionalWrite.OnDeadline"/> if <see cref="ExtendDeadline"/> has extended the
    /// deadline since its timer was started.
    /// </summary>
    bool TryAwaitLaterDeadline();

    /// <summary>Asks this node's replica for its copy. <see cref="ConditionalWrite.OnCopy"/> may follow.</summary>
    void LoadCopy();

    /// <summary>
    /// Starts a quorum read, which ends with <see cref="ConditionalWrite.OnRead"/> or a failure. The read gets the
    /// request's whole timeout. In a backlog the first request has little time left, but its <see cref="Observation"/>
    /// also serves the requests behind it.
    /// </summary>
    void Read();

    /// <summary>Asks the ballot's acceptors. Their answers go to <see cref="ConditionalWrite.OnAnswer"/>.</summary>
    void AskAll(Ballot ballot, int round, ReplicaRequest request);

    /// <summary>Arranges for <see cref="ConditionalWrite.OnAlarm"/>, in place of any earlier alarm.</summary>
    void SetAlarm(TimeSpan pause);

    void ClearAlarm();

    void Answer(ClientReply reply);
}
