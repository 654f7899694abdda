using KvNode.Peers.Breaker;

namespace KvNode.Health;

/// <summary>Judges this node by the requests that it coordinates. Times are on a monotonic clock.</summary>
/// <remarks>
/// A client can make a large write fail by its size, a conditional one by competition, and any request by a flood. It
/// cannot make peers fail. So where a client may be the cause, a failure counts only if the peers confirm it.
/// </remarks>
internal sealed class CoordinatorHistory
{
    private const string Conditional = "conditional writes and transactions";

    private readonly FailureHistory _reads = new("reads");
    private readonly FailureHistory _writes = new("writes");
    private readonly FailureHistory _conditional = new(Conditional);

    /// <summary>Begins anew with each success: of clients that compete for keys, one wins now and then.</summary>
    private FailureHistory _withoutWinner = new(Conditional);

    public Withdrawal Withdrawal { get; } = new();

    public Symptom? Failing =>
        _writes.Symptom ?? _reads.Symptom ?? _conditional.Symptom ?? _withoutWinner.Symptom ?? Withdrawal.Symptom;

    public void Add(TimeSpan now, Second second)
    {
        var blamesRing = second.ArePeersTroubled;
        var writes = second.Writes.Plus(Confirmed(second.Large));
        _reads.Add(now, second.Reads, blamesRing);
        _writes.Add(now, writes, blamesRing);
        _conditional.Add(now, Confirmed(second.Conditional), blamesRing);
        AddUnconfirmed(now, second);

        var all = second.Reads.Plus(writes).Plus(Confirmed(second.Conditional));
        var own = second.HasKnownCause ? all.WithoutFailures() : second.HasHeavyLoad ? Confirmed(all) : all;
        Withdrawal.Add(now, own, blamesRing);

        OutcomeCounts Confirmed(OutcomeCounts doubtful) => blamesRing ? doubtful : doubtful.WithoutFailures();
    }

    private void AddUnconfirmed(TimeSpan now, Second second)
    {
        var mayCompete = second.Conditional.Succeeded > 0 || second.HasHeavyLoad;
        // One success does not end a fault.
        if (mayCompete && _withoutWinner.Symptom is null)
            _withoutWinner = new(Conditional);
        else
            _withoutWinner.Add(now, mayCompete ? second.Conditional.WithoutFailures() : second.Conditional);
    }

    /// <summary>The outcomes of one second by the class of their requests, and their circumstances.</summary>
    internal readonly record struct Second(
        OutcomeCounts Reads, OutcomeCounts Writes, OutcomeCounts Conditional, OutcomeCounts Large)
    {
        /// <summary>So many peers are in trouble that a key may lack its majority.</summary>
        public bool ArePeersTroubled { get; init; }

        /// <summary>The node is overloaded, or large values fill its links.</summary>
        public bool HasHeavyLoad { get; init; }

        /// <summary>A fault explains the failures, and has its own rule for readiness.</summary>
        public bool HasKnownCause { get; init; }
    }
}
