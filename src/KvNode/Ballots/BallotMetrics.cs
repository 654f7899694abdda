using System.Diagnostics.Metrics;
using KvNode.Replica;

namespace KvNode.Ballots;

/// <summary>Counts the ballots of this node's coordinators, and how their requests end. Thread-safe.</summary>
internal sealed class BallotMetrics
{
    private readonly OutcomeCounts _outcomes = new();
    private long _ballots;
    private long _conflicts;
    private long _overdue;

    public BallotMetrics(Meter meter, OpenPromises promises)
    {
        meter.CreateObservableCounter(
            "kv.ballots", () => Volatile.Read(ref _ballots), "{ballot}", "Ballots started by this node.");
        meter.CreateObservableCounter(
            "kv.ballot.conflicts", () => Volatile.Read(ref _conflicts), "{ballot}",
            "Ballots preempted by another ballot or a newer write.");
        meter.CreateObservableCounter(
            "kv.ballot.writes", _outcomes.Measure, "{request}",
            "Conditional writes, increments, expiry changes, and plain writes that needed a ballot, by outcome.");
        meter.CreateObservableCounter(
            "kv.promises.overdue", () => Volatile.Read(ref _overdue), "{promise}",
            "Promises abandoned by their coordinator and closed by this node.");
        meter.CreateObservableGauge(
            "kv.promises.open", () => promises.Count, "{promise}", "Keys with an open promise on this node.");
    }

    public void CountBallot() => Interlocked.Increment(ref _ballots);

    public void CountConflict() => Interlocked.Increment(ref _conflicts);

    public void CountOverdue() => Interlocked.Increment(ref _overdue);

    public void CountReply(ClientReply reply) => _outcomes.Count(reply);
}
