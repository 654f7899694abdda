using KvNode.Requests;

namespace KvNode.Ranges;

/// <summary>The nodes that have failed a range, and which nodes it can do without.</summary>
internal sealed class RangeFaults(RangePlan plan)
{
    /// <summary>Why each node is left out; null = it has not failed.</summary>
    private readonly string?[] _faults = new string?[plan.Sources.Length];

    public void Add(int source, string reason) => _faults[source] = reason;

    /// <summary>Whether the nodes that count have enough replicas of every partition.</summary>
    public bool AreEnough(Func<int, bool> counts) => Lacking(counts) is null;

    /// <returns>Null while enough replicas of every partition have not failed.</returns>
    public ClientReply? WhyIncomplete()
    {
        if (Array.TrueForAll(_faults, static fault => fault is null))
            return null;
        if (!plan.Request.IsCluster)
            return new Unavailable(
                $"this node cannot read the range: {_faults[0]}", plan.Replication.Settings.RetryAfter);
        return Lacking(source => _faults[source] is null) is { } found ? NotEnough(found) : null;
    }

    private RangeCoverage? Lacking(Func<int, bool> counts)
    {
        var nodes = plan.Sources.Where((_, source) => counts(source)).Select(peer => peer.Member.Ordinal).ToHashSet();
        var lacking = RangeCoverage.Lacking(plan.Ring, plan.Quorum, IsScanned);
        if (plan.Ring.Former is { } former)
        {
            lacking ??= RangeCoverage.Lacking(
                former, partition => FormerQuorums.Of(plan.Ring, partition, plan.Quorum, plan.Replication.Settings),
                IsScanned);
        }

        return lacking;

        bool IsScanned(RingMember member) => nodes.Contains(member.Ordinal);
    }

    private NotEnoughReplicas NotEnough(RangeCoverage lacking)
    {
        var (needed, from) = plan.Quorum;
        var faults = plan.Sources.Select((source, i) => (source.Member.Address, Fault: _faults[i]))
            .Where(source => source.Fault is not null).Select(source => $"{source.Address}: {source.Fault}");
        return new NotEnoughReplicas(
            needed, lacking.Scanned, from, OutcomeUnknown: false,
            $"partition {lacking.Partition} needs {needed} replicas, but only {lacking.Scanned} can be scanned: "
                + string.Join("; ", faults));
    }
}
