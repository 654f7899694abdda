using KvMessages.Admin;
using KvMessages.Peer;
using KvNode.Telemetry;

namespace KvNode.Health;

/// <summary>A node of the ring, and those of its faults that matter to the ring.</summary>
internal sealed class MemberHealth
{
    public MemberHealth(string address, MemberState place, IEnumerable<Fault> faults)
    {
        Address = address;
        IsMember = place is MemberState.Member or MemberState.Arriving or MemberState.Leaving or MemberState.Dead;
        Faults = place switch
        {
            MemberState.Dead => [new Fault(FaultKind.Dead)],
            MemberState.Left or MemberState.Cancelled => [],
            // These nodes are not ready for as long as their move takes, as planned.
            MemberState.Joining =>
                [.. faults.Where(one => one.Kind != FaultKind.NotReady && one.Kind != FaultKind.Starting)],
            MemberState.Arriving or MemberState.Departing => [.. faults.Where(one => one.Kind != FaultKind.NotReady)],
            _ => [.. faults],
        };
        Impact = Faults.Count == 0 ? FaultImpact.None : Faults.Max(fault => fault.Kind.Impact);
    }

    /// <summary>A broken connection is replaced sooner, and an overloaded peer still answers probes.</summary>
    public static TimeSpan UnreachableAfter { get; } = TimeSpan.FromSeconds(3);

    public string Address { get; }

    /// <summary>Whether requests use the node, dead or alive.</summary>
    public bool IsMember { get; }

    public IReadOnlyList<Fault> Faults { get; }

    /// <summary>The impact of the member's worst fault.</summary>
    public FaultImpact Impact { get; }

    /// <param name="condition">From its report; null if it has not answered.</param>
    /// <param name="running">The nodes that it should be able to reach.</param>
    public static MemberHealth Of(
        MemberReport member, NodeCondition? condition, IReadOnlySet<string> running, Observations observations)
    {
        var faults = condition is not null
            ? Fault.In(condition).Concat(CutOffFrom(running, condition))
            : Fault.In(member.Announced ?? NodeFaults.Unreachable);
        return new MemberHealth(
            member.Address, MemberStates.Parse(member.Place), faults.Concat(observations.SymptomsOf(member.Address)));
    }

    private static IEnumerable<Fault> CutOffFrom(IReadOnlySet<string> running, NodeCondition node) => node.DownPeers
        .Where(peer => peer.SilentMs >= UnreachableAfter.TotalMilliseconds)
        .Where(peer => running.Contains(peer.Address)).Take(1)
        .Select(peer => new Fault(FaultKind.CutOff, $"it gets no answer from {peer.Address}"));
}
