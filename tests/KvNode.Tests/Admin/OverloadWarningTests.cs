using System.Text.Json;
using KvMessages.Admin;
using KvMessages.Sampling;
using KvNode.Admin;
using KvNode.Admin.Pbm;

namespace KvNode.Tests.Admin;

public sealed class OverloadWarningTests
{
    private static readonly ClusterReport Overloaded =
        ReportOn(Refused(("import", 60), ("shop", 40)), null, Refused(("10.0.0.7", 55), ("shop", 45)));

    [Fact]
    public void An_overloaded_ring_is_healthy_and_has_a_warning()
    {
        Assert.Equal("healthy", Overloaded.Health!.Status);
        Assert.Equal(["a:1", "c:1"], Overloaded.Overloaded);
        Assert.Contains(
            "the ring is overloaded: a:1, c:1 refused 120 requests in the last 10 s", ClusterTables.Status(Overloaded));
    }

    [Fact]
    public void An_admin_learns_the_largest_client_of_all_nodes_together() =>
        Assert.Contains("client is \"shop\", with 42.5 %", Assert.Single(Overloaded.ForAdmins().Warnings!));

    [Fact]
    public void Others_learn_of_no_client() => Assert.DoesNotMatch(
        @"shop|import|10\.0\.0\.7",
        ClusterTables.Status(Overloaded) + JsonSerializer.Serialize(Overloaded, AdminJson.Default.ClusterReport));

    [Fact]
    public void A_ring_without_overload_has_no_warning()
    {
        var report = ReportOn(null, null, null).ForAdmins();

        Assert.Null(report.Overloaded);
        Assert.Null(report.Warnings);
    }

    private static RefusedWork? Refused(params (string Client, long Cost)[] eachSecond)
    {
        var recent = new RecentRefusals();
        for (var second = 1; second <= 3; second++)
        {
            foreach (var (client, cost) in eachSecond.SelectMany(one => Enumerable.Repeat(one, 10)))
                recent.Add(client, cost, TimeSpan.FromSeconds(second));
        }

        return recent.OverloadAt(TimeSpan.FromSeconds(3));
    }

    private static ClusterReport ReportOn(params RefusedWork?[] nodes)
    {
        var ring = Reports.RingOf(nodes.Length);
        var answers = new ClusterAnswers(HashRing.Of(ring), ring.Nodes[0].Member);
        foreach (var (node, overload) in answers.Missing.Zip(nodes))
            answers.Add(ClusterAnswersTests.ReportOf(node.Address) with { Overload = overload }, skew: 0);
        return answers.Report(now: 0, from: nodes.Length);
    }
}
