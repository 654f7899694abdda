using KvNode.Requests;

namespace KvNode.Ballots;

/// <summary>Sends the requests of one ballot, and gives their answers to its <see cref="BallotQuorum"/>.</summary>
/// <param name="number">Counts the request's ballots from 1.</param>
internal sealed class Ballot(int number, BallotQuorum quorum, HashRing ring, IBallotHost host)
{
    private Entry? _sent;

    public int Number => number;

    public BallotQuorum Quorum => quorum;

    /// <summary>The ring from which the acceptors were chosen.</summary>
    public HashRing Ring => ring;

    /// <summary>The request's entry, if this ballot has sent it.</summary>
    public Entry? Written => quorum.Lifted is null ? _sent : null;

    /// <summary>When its last requests were sent.</summary>
    public TimeSpan AskedAt { get; private set; }

    private int PrepareRound => 2 * number;

    private int AcceptRound => 2 * number + 1;

    public void Prepare(Key key) => AskAll(PrepareRound, new PrepareReplica(key, quorum.Ballot, quorum.Attempt.Tag));

    public void Write(Entry entry) => AskAll(AcceptRound, new WriteReplica(_sent = entry));

    public void Lift() =>
        AskAll(AcceptRound, new WriteReplica(_sent = quorum.Lifted!, IsWriteBack: true) { MustHold = true });

    /// <returns>False for an answer to another ballot.</returns>
    public bool TryCount(ReplicaAnswer answer)
    {
        if (answer.Round == PrepareRound)
            quorum.AddPromise(answer.Replica, answer.Reply);
        else if (answer.Round == AcceptRound)
            quorum.AddAcceptance(answer.Replica, answer.Reply);
        return answer.Round == PrepareRound || answer.Round == AcceptRound;
    }

    /// <summary>
    /// Leaves hints only if a majority has accepted the entry. A replica counts an entry from a hint as shown, so hints
    /// could otherwise make a failed attempt look applied.
    /// </summary>
    public void LeaveHints()
    {
        if (_sent is not null && quorum.IsAccepted)
            host.Hint(_sent, ring.Owners(_sent.Key.Partition, quorum.Acceptors.Owners.From), quorum.Missed);
    }

    private void AskAll(int round, ReplicaRequest request)
    {
        AskedAt = host.Now;
        host.AskAll(this, round, request);
    }
}
