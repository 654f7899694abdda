using static KvTesting.Load.Clock;

namespace KvNode.MultiNode.Namespaces;

/// <summary>One fault and its healing. Times are ticks of the clients' clock.</summary>
/// <param name="Recovered">From then on, no request may fail.</param>
/// <param name="United">When there was one cluster again, with all keepers in place.</param>
internal sealed record FaultRound(
    NetworkFault Fault, int Size, long Start, long Healed, long Recovered, long United, long End)
{
    /// <param name="lasts">The fault heals when this has ended.</param>
    /// <param name="recovers">All nodes must serve when this has ended.</param>
    public static async Task<FaultRound> Run(
        NamespaceCluster cluster, PacedLoad load, NetworkFault fault, Func<Task> lasts, Func<Task> recovers)
    {
        var start = Now;
        await cluster.Suffer(fault);
        await lasts();
        await cluster.Heal();
        var healed = Now;
        var watching = Watch();
        await cluster.FormOneCluster(cluster.All);
        var united = Now;
        return new FaultRound(fault, cluster.All.Count, start, healed, await watching, united, Now);

        async Task<long> Watch()
        {
            await recovers();
            var recovered = Now;
            await load.RunFor(TimeSpan.FromSeconds(1));
            return recovered;
        }
    }

    /// <summary>A node with a majority fails no request, and the others none once they had time to recover.</summary>
    public IEnumerable<string> Objections(IEnumerable<Operation> history) => During(history)
        .Where(operation => !operation.IsAcknowledged
            && (HasMajority(operation) || operation.End > Recovered))
        .DistinctBy(operation => operation.Node)
        .Select(operation => $"{Fault.Name}, {Seconds(operation.End - Healed):F1} s after healing: {operation}");

    public string Describe(IEnumerable<Operation> history)
    {
        var during = During(history).ToList();
        var failed = during.FindAll(operation => !operation.IsAcknowledged);
        var recovered = failed.Select(operation => operation.End).Append(Healed).Max();
        var slowest = during.Where(HasMajority).Select(operation => operation.End - operation.Start).Append(0).Max();
        return $"{Size} nodes, {Fault.Name} for {Seconds(Healed - Start):F1} s: "
            + $"{failed.Count} of {during.Count} failed, slowest with a majority {Seconds(slowest):F2} s, "
            + $"all serve after {Seconds(recovered - Healed):F1} s, one cluster after {Seconds(United - Healed):F1} s";
    }

    private static double Seconds(long ticks) => TimeSpan.FromTicks(ticks).TotalSeconds;

    private bool HasMajority(Operation operation) => Fault.LeavesMajorityTo(operation.Node, Size);

    private IEnumerable<Operation> During(IEnumerable<Operation> history) =>
        history.Where(operation => operation.End >= Start && operation.End < End);
}
