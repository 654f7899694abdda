using System.Diagnostics.Metrics;

namespace KvNode.Transactions.Forwarding;

/// <summary>Counts the forwards that this node has sent, by how they have ended. Thread-safe.</summary>
internal sealed class ForwardCounts
{
    private long _answered;
    private long _returned;
    private long _lost;

    public void Count(bool isLost, bool runsHere) =>
        Interlocked.Increment(ref isLost ? ref _lost : ref runsHere ? ref _returned : ref _answered);

    public IEnumerable<Measurement<long>> Measure() =>
        [Of("answered", ref _answered), Of("returned", ref _returned), Of("lost", ref _lost)];

    private static Measurement<long> Of(string outcome, ref long count) =>
        new(Volatile.Read(ref count), new KeyValuePair<string, object?>("outcome", outcome));
}
