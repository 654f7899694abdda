using KvMessages;
using KvMessages.Client;
using KvNode.Ring;
using KvNode.Settings;

namespace KvNode.Ballots;

/// <summary>A <see cref="ConditionalWrite"/>'s request, and what its node knows about the key and the ring.</summary>
internal interface IBallotPlan
{
    ClientRequest Request { get; }

    /// <summary>No client waits: the ballots only close this node's promise, and do not wait for their turn.</summary>
    bool IsClosing { get; }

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

    /// <inheritdoc cref="BallotContext.FindCopy"/>
    LocalCopy FindCopy();

    /// <summary>Whether this node's promise is closed, or a ballot above this one has claimed the key here.</summary>
    bool IsPromiseHandled(Version ballot);

    /// <summary>Lets this node close the ballot's promise, if that is still open.</summary>
    void Abandon(Version ballot);

    /// <returns>Null if the node may answer.</returns>
    string? WhyDown(RingMember member);

    /// <summary>Charges the key's stored value, which each replica sends with its promise.</summary>
    bool TryCharge(Entry? stored);

    /// <summary>Leaves hints for the owners at the missed positions, and for those that a move will add.</summary>
    void Hint(Entry entry, PreferenceList owners, IEnumerable<int> missed);

    void CountBallot();

    void CountConflict();
}
