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
    /// <returns>The request's <see cref="Turn.Number"/>.</returns>
    long EnterQueue();

    /// <summary>Starts a quorum read, which ends with <see cref="ConditionalWrite.OnRead"/> or a failure.</summary>
    void Read();

    /// <summary>Asks the ballot's acceptors. Their answers go to <see cref="ConditionalWrite.OnAnswer"/>.</summary>
    void AskAll(Ballot ballot, int round, ReplicaRequest request);

    /// <summary>Arranges for <see cref="ConditionalWrite.OnAlarm"/>, in place of any earlier alarm.</summary>
    void SetAlarm(TimeSpan pause);

    void ClearAlarm();

    /// <summary>Answers the client, and gives the turn to the next request.</summary>
    void Answer(ClientReply reply);
}
