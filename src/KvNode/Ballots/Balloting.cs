using Akka.Actor;
using KvMessages;
using KvMessages.Client;
using KvNode.Peers.Health;
using KvNode.Replica;
using KvNode.Requests;
using KvNode.Ring;
using KvNode.Storage;
using KvNode.Storage.State;

namespace KvNode.Ballots;

/// <summary>What the ballots of a node share. Read <see cref="ConditionalWrite"/> next.</summary>
/// <param name="State">This node's entries.</param>
/// <param name="RingGossiper">Raises the ring's level for the first conditional write.</param>
internal sealed record Balloting(
    Replication Shared, BallotSettings Settings, BallotMetrics Metrics, IEntryState State, OpenPromises Promises,
    IActorRef RingGossiper)
{
    public KeyTurns Turns { get; } = new();

    public string? WhyDown(RingMember node) => Shared.Peers[node].Condition is (HealthState.Open, var reason, _)
        ? $"{node.Address}: {reason ?? "the node is down"}"
        : null;

    /// <summary>Whether the key has an open promise here to another node, whose ballot a new one would stop.</summary>
    public bool IsContended(Key key) =>
        Promises.Of(key) is { } open && open.Ballot.Node != Shared.Peers.Self.Member.Ordinal;

    /// <summary>
    /// Whether this node's copy suggests that the condition holds. If not, a quorum read may refuse the write for less
    /// than a ballot costs. It may block.
    /// </summary>
    /// <param name="held">This node's copy, if it has one at hand.</param>
    public bool IsLikely(Key key, Condition condition, out Entry? held)
    {
        held = null;
        try
        {
            return State.TryFind(key, Version.None, out held)
                && condition.Holds(held?.IsLiveAt(Shared.Clock.Expiry.Now) == true ? held.Tag : null);
        }
        catch (EntryTableException)
        {
            // The read meets the same fault, and reports it if the other replicas do not make up for it.
            return false;
        }
    }
}
