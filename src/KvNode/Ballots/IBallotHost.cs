using KvNode.Requests;

namespace KvNode.Ballots;

/// <summary>
/// What a <see cref="ConditionalWrite"/> needs of its node: its request, what the node knows about the key and the
/// ring, timers, and a carrier for its messages. No method calls back before it has returned.
/// </summary>
internal interface IBallotHost
{
    ClientRequest Request { get; }

    /// <summary>No client waits: the ballots only close this node's promise, and do not wait for their turn.</summary>
    bool IsClosing { get; }

    /// <summary>Another thread may decide a pending one at any time.</summary>
    Permit Permit { get; }

    /// <summary>What a plain write had sent before the ballots took over; the default if nothing.</summary>
    SentEntry Inherited { get; }

    BallotSettings Settings { get; }

    ReplicationSettings Replication { get; }

    /// <summary>The current ring.</summary>
    HashRing Ring { get; }

    KeyQueues Queues { get; }

    /// <inheritdoc cref="BallotContext.WriteTime"/>
    TimeSpan WriteTime { get; set; }

    /// <inheritdoc cref="BallotContext.IsContended"/>
    bool IsContended { get; }

    /// <summary>The time of a monotonic clock.</summary>
    TimeSpan Now { get; }

    bool IsAlarmSet { get; }

    /// <inheritdoc cref="BallotContext.FindCopy"/>
    LocalCopy FindCopy();

    /// <summary>
    /// Whether this node's promise needs no further closing ballot: it is closed, the entry that closes it is being
    /// journaled, or a higher ballot has claimed the key here.
    /// </summary>
    bool IsPromiseHandled(Version ballot);

    /// <summary>
    /// Ends the ballot's claim on this node, so that the node may close a promise that is still open.
    /// </summary>
    void Abandon(Version ballot);

    /// <returns>Why the member is known to be down; null if it may answer.</returns>
    string? WhyDown(RingMember member);

    /// <summary>Reserves memory for the key's value, of which each replica sends a copy with its promise.</summary>
    bool TryCharge(Entry? stored);

    /// <summary>Leaves hints for the owners at the missed positions, and for those that a move will add.</summary>
    void Hint(Entry entry, PreferenceList owners, IEnumerable<int> missed);

    void CountBallot();

    void CountConflict();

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

    /// <summary>Arranges for <see cref="ConditionalWrite.OnPermit"/>, once the permit is no longer pending.</summary>
    void AwaitPermit();

    /// <inheritdoc cref="EarlyPrepare.Withdraw"/>
    void WithdrawPermit();

    /// <summary>Arranges for <see cref="ConditionalWrite.OnAlarm"/>, in place of any earlier alarm.</summary>
    void SetAlarm(TimeSpan pause);

    void ClearAlarm();

    void Answer(ClientReply reply);
}
