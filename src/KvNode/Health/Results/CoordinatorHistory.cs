using KvNode.Peers.Health;

namespace KvNode.Health;

/// <summary>Judges this node by the requests that it coordinates. Times are on a steady clock.</summary>
/// <remarks>
/// A client can make a large write fail by its size, a conditional one by competition, and any request by a flood. It
/// cannot make peers fail. So where a client may be the cause, a failure counts only if the peers confirm it.
/// </remarks>
internal sealed class CoordinatorHistory
{
    /// <summary>Of clients that compete for keys, one wins within this time.</summary>
    private static readonly TimeSpan Competition = TimeSpan.FromSeconds(10);

    private readonly FailureHistory _reads = new("reads");
    private readonly FailureHistory _writes = new("writes");
    private readonly FailureHistory _conditional = new("conditional writes and transactions");
    private TimeSpan? _wonAt;

    public Withdrawal Withdrawal { get; } = new();

    public Symptom? Failing => _writes.Symptom ?? _reads.Symptom ?? _conditional.Symptom ?? Withdrawal.Symptom;

    public void Add(TimeSpan now, Second second)
    {
        var blamesRing = second.ArePeersTroubled;
        if (second.Conditional.Succeeded > 0)
            _wonAt = now;
        var mayCompete = now - _wonAt < Competition || second.HasHeavyLoad;
        var writes = second.Writes.Plus(Confirmed(second.Large));
        _reads.Add(now, second.Reads, blamesRing);
        _writes.Add(now, writes, blamesRing);
        _conditional.Add(now, mayCompete ? Confirmed(second.Conditional) : second.Conditional, blamesRing);

        var all = second.Reads.Plus(writes).Plus(Confirmed(second.Conditional));
        var own = second.HasKnownCause ? all.WithoutFailures() : second.HasHeavyLoad ? Confirmed(all) : all;
        Withdrawal.Add(now, own, blamesRing);

        OutcomeCounts Confirmed(OutcomeCounts doubtful) => blamesRing ? doubtful : doubtful.WithoutFailures();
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
