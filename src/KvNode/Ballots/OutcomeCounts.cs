using System.Diagnostics.Metrics;

namespace KvNode.Ballots;

/// <summary>Counts the answers to requests that have conditions. Thread-safe.</summary>
internal sealed class OutcomeCounts
{
    private long _applied;
    private long _refused;
    private long _notApplied;
    private long _unknown;

    public void Count(ClientReply reply) => _ = reply switch
    {
        Written or Added or Committed => Interlocked.Increment(ref _applied),
        ConditionFailed or NotAdded or TransactionRefused or TransactionNotAdded => Interlocked.Increment(ref _refused),
        NotEnoughReplicas { OutcomeUnknown: true } => Interlocked.Increment(ref _unknown),
        _ => Interlocked.Increment(ref _notApplied),
    };

    public IEnumerable<Measurement<long>> Measure() =>
    [
        Of("applied", ref _applied), Of("refused", ref _refused), Of("not_applied", ref _notApplied),
        Of("unknown", ref _unknown),
    ];

    private static Measurement<long> Of(string outcome, ref long count) =>
        new(Volatile.Read(ref count), new KeyValuePair<string, object?>("outcome", outcome));
}
