using System.Diagnostics;
using KvMessages;
using KvMessages.Replica;
using KvNode.Requests;
using KvNode.Ring;

namespace KvNode.Ballots;

/// <summary>Sends the requests of one ballot, and gives their answers to its <see cref="BallotQuorum"/>.</summary>
/// <param name="number">Counts the request's ballots from 1.</param>
/// <param name="until">The deadline of every request.</param>
internal sealed class Ballot(
    int number, BallotQuorum quorum, HashRing ring, Replication shared, ReplicaAsks asks, TimeSpan until)
{
    private Entry? _sent;

    public int Number => number;

    public BallotQuorum Quorum => quorum;

    /// <summary>The ring from which the acceptors were chosen.</summary>
    public HashRing Ring => ring;

    /// <summary>The coordinator's span; null = the request is not traced.</summary>
    public Activity? Span { get; init; }

    /// <summary>The request's entry, if this ballot has sent it.</summary>
    public Entry? Written => quorum.Lifted is null ? _sent : null;

    private int PrepareRound => 2 * number;

    private int AcceptRound => 2 * number + 1;

    public void Prepare(Key key) => AskAll(PrepareRound, new PrepareReplica(key, quorum.Ballot, quorum.Attempt.Tag));

    public void Write(Entry entry) => AskAll(AcceptRound, new WriteReplica(_sent = entry));

    public void Lift() =>
        AskAll(AcceptRound, new WriteReplica(_sent = quorum.Lifted!, IsWriteBack: true) { MustHold = true });

    /// <returns>False for an answer to another ballot.</returns>
    public bool TryCount(ReplicaAnswer answer)
    {
        if (answer.Reply is Superseded newer)
            shared.Clock.TryObserve(newer.Version);
        if (answer.Round == PrepareRound)
            quorum.AddPromise(answer.Replica, answer.Reply);
        else if (answer.Round == AcceptRound)
            quorum.AddAcceptance(answer.Replica, answer.Reply);
        return answer.Round == PrepareRound || answer.Round == AcceptRound;
    }

    /// <summary>Only an entry that a majority has: a hint counts as shown, and must not decide an attempt.</summary>
    public void LeaveHints()
    {
        if (_sent is null || !quorum.IsAccepted)
            return;
        var owners = ring.Owners(_sent.Key.Partition, quorum.Acceptors.Owners.From);
        WriteHints.ForMissed(shared, _sent, owners, quorum.Missed, owners.Count);
        WriteHints.ForNewOwners(shared, _sent, owners);
    }

    private void AskAll(int round, ReplicaRequest request)
    {
        request = request with { Ring = shared.VersionOf(ring), Deadline = until };
        foreach (var (position, node) in quorum.Acceptors.Nodes.Index())
        {
            asks.AskWithoutHandover(new AskArguments(shared.Peers[node], request, round, position)
            {
                Ring = ring,
                Shared = shared,
                Span = Span,
            });
        }
    }
}
