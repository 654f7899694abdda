using System.Text.Json;
using KvMessages.Admin;
using KvMessages.Sampling;
using KvNode.Admin;

namespace KvNode.Tests.Admin;

public sealed class WatchLimitWarningTests
{
    [Fact]
    public void Full_nodes_leave_the_ring_healthy_and_only_an_admin_learns_the_largest_client()
    {
        var ring = Reports.RingOf(3);
        var answers = new ClusterAnswers(HashRing.Of(ring), ring.Nodes[0].Member);
        FullLimit?[] limits = [new(1024, "shop", 600), null, new(1024, "leaky", 1020)];
        foreach (var (node, full) in answers.Missing.Zip(limits))
            answers.Add(ClusterAnswersTests.ReportOf(node.Address) with { FullWatches = full }, skew: 0);

        var report = answers.Report(now: 0, from: 3);

        Assert.Equal("healthy", report.Health!.Status);
        Assert.StartsWith("the limit of open watches is reached on a:1, c:1.", Assert.Single(report.Warnings!));
        Assert.DoesNotMatch("shop|leaky", JsonSerializer.Serialize(report, AdminJson.Default.ClusterReport));
        Assert.Contains("\"leaky\", with 1020 of the 1024 on c:1", Assert.Single(report.ForAdmins().Warnings!));
    }
}
