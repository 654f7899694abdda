using KvMessages.Client;
using KvMessages.Replica;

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

    /// <summary>Ends with <see cref="ConditionalWrite.OnLevelReached"/> or a failure, by the deadline.</summary>
    void RaiseLevel();

    /// <summary>Starts the deadline's timer, and queues for <see cref="ConditionalWrite.OnTurn"/>.</summary>
    /// <returns>Null for closing ballots, which have the turn at once.</returns>
    Turn? EnterQueue();

    /// <summary>Gives the turn to the next request.</summary>
    void LeaveQueue();

    /// <summary>Gives further requests to replicas at least this deadline.</summary>
    void Prolong(TimeSpan until);

    /// <summary>Arranges for another <see cref="ConditionalWrite.OnDeadline"/>, if the last was prolonged.</summary>
    bool TryAwaitLaterDeadline();

    /// <summary>
    /// Starts a quorum read, which ends with <see cref="ConditionalWrite.OnRead"/> or a failure. It gets the request's
    /// whole timeout: the head of a backlog has little time left, and its <see cref="Observation"/> serves the others.
    /// </summary>
    void Read();

    /// <summary>Asks the ballot's acceptors. Their answers go to <see cref="ConditionalWrite.OnAnswer"/>.</summary>
    void AskAll(Ballot ballot, int round, ReplicaRequest request);

    /// <summary>Arranges for <see cref="ConditionalWrite.OnAlarm"/>, in place of any earlier alarm.</summary>
    void SetAlarm(TimeSpan pause);

    void ClearAlarm();

    void Answer(ClientReply reply);
}
