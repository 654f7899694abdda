using KvNode.Requests;

namespace KvNode.Ranges;

/// <summary>The nodes that a range has left out, and whether it can do without them.</summary>
internal sealed class RangeFaults(RangePlan plan)
{
    /// <summary>Why each node is left out; null = it is scanned.</summary>
    private readonly string?[] _faults = new string?[plan.Sources.Length];

    public int Scanned => _faults.Count(static fault => fault is null);

    public void Add(int source, string reason) => _faults[source] = reason;

    /// <returns>Null while enough replicas of every partition are scanned.</returns>
    public ClientReply? WhyIncomplete()
    {
        if (Array.TrueForAll(_faults, static fault => fault is null))
            return null;
        if (!plan.Request.IsCluster)
            return new Unavailable(
                $"this node cannot read the range: {_faults[0]}", plan.Replication.Settings.RetryAfter);
        var lacking = RangeCoverage.Lacking(plan.Ring, plan.Quorum, IsScanned);
        if (plan.Ring.Former is { } former)
        {
            lacking ??= RangeCoverage.Lacking(
                former, partition => FormerQuorums.Of(plan.Ring, partition, plan.Quorum, plan.Replication.Settings),
                IsScanned);
        }

        return lacking is { } found ? NotEnough(found) : null;
    }

    private bool IsScanned(RingMember member) => _faults[plan.SourceOf(member)] is null;

    private NotEnoughReplicas NotEnough(RangeCoverage lacking)
    {
        var (needed, from) = plan.Quorum;
        var faults = plan.Sources.Select((source, i) => (source.Member.Address, Fault: _faults[i]))
            .Where(source => source.Fault is not null).Select(source => $"{source.Address}: {source.Fault}");
        return new NotEnoughReplicas(
            needed, lacking.Scanned, from, OutcomeUnknown: false,
            $"partition {lacking.Partition} has {lacking.Scanned} of {needed} replicas that can be scanned: "
                + string.Join("; ", faults));
    }
}
