using KvMessages.Admin;
using KvNode.Health;

namespace KvSimulation.Health;

/// <summary>Holds a node's verdicts on the ring against faults that have all had time to be noticed.</summary>
internal sealed class VerdictCheck(Cluster cluster, Abilities abilities)
{
    public static string TextOf(HealthReport health) =>
        $"{health.Status} ({string.Join("; ", health.Reasons.Select(reason => reason.Message))})";

    /// <summary>The report has the verdict of the commands. Readiness and metrics go by the node's probes.</summary>
    public void Judge(Machine asked, ClusterReport report)
    {
        Judge($"the report of n{asked.Number}", report.Health!);
        if (asked.Node is { } node)
            Judge($"the local verdict of n{asked.Number}", LocalVerdict.Of(node.Replication).Report());
    }

    private void Judge(string source, HealthReport health)
    {
        cluster.Reached.Add($"health: ring is {health.Status}");
        var blamed = health.Reasons.SelectMany(reason => reason.Nodes).ToHashSet();
        var unable = cluster.Machines.Where(machine => !Abilities.CanCommit(machine));
        foreach (var missed in unable.Where(machine => !blamed.Contains(machine.Address)))
            Object($"n{missed.Number} has long been unable to commit");

        // Nodes differ in whom they reach or distrust, and each may be right.
        if (abilities.HasCuts || cluster.Health.HasWrongClocks)
            return;
        var isWritable = abilities.Unwritable(stopping: []) is null;
        if (isWritable == (health.Status == RingVerdict.Unavailable))
            Object(isWritable ? "all partitions can be written" : "some partitions cannot be written");

        void Object(string truth) => cluster.HealthWatch.Object($"{truth}, but {source} is {TextOf(health)}");
    }
}
