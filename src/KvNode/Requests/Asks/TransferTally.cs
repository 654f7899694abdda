namespace KvNode.Requests;

/// <summary>Counts the answers to one request by position, as in a <see cref="KeyTransfer"/>.</summary>
/// <param name="needed">All of these must be reached; the widest is last.</param>
internal sealed class TransferTally(params Quorum[] needed)
{
    private readonly bool?[] _succeeded = new bool?[needed[^1].From];

    public int Replicas => _succeeded.Length;

    public bool IsComplete => Array.IndexOf(_succeeded, null) < 0;

    public bool IsReached => Array.TrueForAll(needed, quorum => Count(quorum, true) >= quorum.Ack);

    public bool IsHopeless => Array.Exists(needed, quorum => quorum.From - Count(quorum, false) < quorum.Ack);

    public void Add(int replica, bool hasSucceeded) => _succeeded[replica] ??= hasSucceeded;

    private int Count(Quorum quorum, bool outcome) => _succeeded.Take(quorum.From).Count(one => one == outcome);
}
