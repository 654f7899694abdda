using KvMessages.Admin;
using KvNode;
using KvNode.Admin;
using KvNode.Admin.Moves;
using KvNode.Repair;
using KvNode.Repair.Exchange;

namespace KvSimulation.Health;

/// <summary>What <c>pbm kv can-stop</c> learns through one node: a fresh report, and then a survey.</summary>
internal sealed record Inquiry(ClusterReport Report, TreeRoots Roots)
{
    /// <summary>Longer than a node waits for the others. Only an actor that has failed takes as long.</summary>
    public static readonly TimeSpan Patience = TimeSpan.FromSeconds(30);

    /// <inheritdoc cref="NodeCalls.Call"/>
    public static Task<ClusterReport?> ReportOf(Machine machine) => machine.Call(DescribeAsync);

    /// <inheritdoc cref="NodeCalls.Call"/>
    public static Task<Inquiry?> Through(Machine machine) => machine.Call(async node => new Inquiry(
        await DescribeAsync(node),
        (await node.AskAsync<Surveyor.Taken>(Surveyor.Name, new Surveyor.Take(), Patience)).Roots));

    /// <summary>Why the command refuses to let them stop together; null = it approves.</summary>
    public string? RefusalToStop(params IEnumerable<Machine> machines) =>
        StopRules.Judge(Roots, [.. machines.Select(machine => machine.Address)], Report).Refusal;

    private static Task<ClusterReport> DescribeAsync(NodeHost node) =>
        node.AskAsync<ClusterReport>(Reporter.Name, new Reporter.DescribeAnew(), Patience);
}
