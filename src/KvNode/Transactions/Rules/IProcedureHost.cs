using KvNode.Ballots;
using KvNode.Requests;

namespace KvNode.Transactions.Rules;

/// <summary>
/// All that the rules in this folder know of their node. Each rule is a <em>procedure</em>: a sequence of
/// <em>steps</em>, which are ordinary requests. The host's tasks never throw, and end shortly after their timeout at
/// the latest. A procedure's continuations run one at a time, so it needs no locks.
/// </summary>
internal interface IProcedureHost
{
    /// <summary>The time of a monotonic clock.</summary>
    TimeSpan Now { get; }

    IWriteClock Clock { get; }

    /// <summary>The ring's default quorum.</summary>
    Quorum Quorum { get; }

    /// <summary>Whether this node's ring says that there may be intents and hidden keys.</summary>
    bool UsesTransactions { get; }

    /// <summary>How long tombstones stay at least; null = for ever.</summary>
    TimeSpan? Grace { get; }

    /// <summary>How long a majority has recently taken to store an entry. It only sizes waits.</summary>
    TimeSpan RoundTrip { get; }

    /// <summary>Values up to this size need no <see cref="Charge"/>.</summary>
    int SmallValue { get; }

    /// <inheritdoc cref="NodeLimits.SweepPage"/>
    int SweepPage { get; }

    /// <summary>What this node has last read of <see cref="HiddenKeys.Views"/>. It is only a forecast.</summary>
    Entry? LastViews { get; }

    /// <summary>Runs a step. For a page of a listing, the reply is one chunk with all its entries.</summary>
    Task<ClientReply> RunAsync(ClientRequest step);

    /// <summary>Reads <see cref="HiddenKeys.Views"/> like a step. Other callers may share that read.</summary>
    Task<ClientReply> ReadViewsAsync(TimeSpan timeout);

    /// <returns>Null once <see cref="UsesTransactions"/> holds; otherwise the client's refusal.</returns>
    Task<ClientReply?> RaiseLevelAsync(TimeSpan timeout);

    /// <summary>
    /// False if most of the key's replicas are known to be down or out of order. Slow ones count as up. A wrong answer
    /// is safe.
    /// </summary>
    bool HasMajority(Key key);

    /// <summary>Asks this node's own replicas.</summary>
    Task<ReplicaReply> AskOwnAsync(ReplicaRequest request);

    Task PauseAsync(TimeSpan pause);

    /// <returns>A slot of this node, which the caller must return; null if all stayed busy.</returns>
    Task<OwnSlot?> TakeSlotAsync(TimeSpan timeout);

    void ReturnSlot(OwnSlot slot);

    /// <summary>
    /// Whether the intent's coordinator is known to be down or to have ended. The answer only shortens waits, so a
    /// wrong one is safe.
    /// </summary>
    bool HasLostCoordinator(Intent intent);

    /// <summary>
    /// Has the intent's transaction aborted in the background, unless it ends by itself in time. Otherwise a stalled
    /// one would hold its keys for as long as all their requests have short timeouts.
    /// </summary>
    /// <param name="timeout">The least time to give <see cref="Outcomes.AbortIfStalledAsync"/>.</param>
    void AbortLater(Intent intent, TimeSpan timeout);

    /// <summary>Whether this node is a replica of the key.</summary>
    bool Owns(Key key);

    /// <inheritdoc cref="BallotContext.FindCopy"/>
    LocalCopy FindCopy(Key key);

    /// <summary>Reserves memory for the values that the procedure holds, which total this many bytes.</summary>
    /// <returns>Null if they fit; otherwise the client's refusal.</returns>
    ClientReply? Charge(long bytes);

    void Count(TransactionEvent happened);
}

internal enum TransactionEvent
{
    /// <summary>A transaction has started over.</summary>
    Retry,

    /// <summary>A request has aborted a transaction that was in its way.</summary>
    Abort,

    /// <summary>A commit was finished for its coordinator.</summary>
    Recovery,

    /// <summary>An attempt has ended all open views, which it could not serve.</summary>
    Veto,
}
