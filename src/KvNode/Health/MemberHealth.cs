using KvMessages.Admin;
using KvMessages.Peer;
using KvNode.Telemetry;

namespace KvNode.Health;

/// <summary>A node of the ring, and those of its faults that matter to the ring.</summary>
internal sealed class MemberHealth
{
    /// <param name="place">As <see cref="MemberReport.Place"/>.</param>
    public MemberHealth(string address, string place, IEnumerable<Fault> faults)
    {
        Address = address;
        IsMember = place is MemberStates.Member or "arriving" or "leaving" or MemberStates.Dead;
        Faults = place switch
        {
            MemberStates.Dead => [new Fault(FaultKind.Dead)],
            "left" or "cancelled" => [],
            // These nodes are not ready for as long as their move takes, as planned.
            "joining" => [.. faults.Where(one => one.Kind != FaultKind.NotReady && one.Kind != FaultKind.Starting)],
            "arriving" or "departing" => [.. faults.Where(one => one.Kind != FaultKind.NotReady)],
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

    /// <summary>Of its worst fault.</summary>
    public FaultImpact Impact { get; }

    /// <param name="running">The nodes that it should be able to reach.</param>
    public static MemberHealth Of(MemberReport member, IReadOnlySet<string> running) => new(
        member.Address, member.Place ?? MemberStates.Member,
        member.Report is { } report
            ? Fault.In(report).Concat(CutOffFrom(running, report))
            : Fault.In(member.Announced ?? NodeFaults.Unreachable));

    private static IEnumerable<Fault> CutOffFrom(IReadOnlySet<string> running, NodeReport report) => report.Peers
        .Where(peer => peer.State == "down" && peer.SilentMs >= UnreachableAfter.TotalMilliseconds)
        .Where(peer => running.Contains(peer.Address)).Take(1)
        .Select(peer => new Fault(FaultKind.CutOff, $"it gets no answer from {peer.Address}"));
}
