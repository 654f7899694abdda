using System.Text.Json;
using KvMessages.Admin;
using KvMessages.Wire;
using KvNode.Admin;
using KvNode.Admin.Pbm;
using KvNode.Health;

namespace KvNode.Tests.Admin;

/// <summary>What the first node reports when the second has seen requests fail at the third.</summary>
public sealed class ObservedFailureTests
{
    private const string Failure = "the entry of 'secret' is damaged";

    [Theory]
    [InlineData("failing-replica")]
    [InlineData("failing-repairs")]
    public void Only_an_admin_learns_the_text_of_a_failure(string code)
    {
        var report = ReportOn(code);
        var shown = ClusterTables.Status(report) + JsonSerializer.Serialize(report, AdminJson.Default.ClusterReport);

        Assert.Contains("(seen from b:1, 9 requests failed)", shown);
        Assert.DoesNotContain("secret", shown);
        Assert.True(report.HasMoreForAdmins);
        Assert.Contains($"9 requests failed, most often with: {Failure}", ClusterTables.Status(report.ForAdmins()));
        var (health, warnings) = (report.ForAdmins().Health!, report.ForAdmins().Warnings ?? []);
        Assert.Contains(Failure, Assert.Single(health.Reasons.Select(reason => reason.Message).Concat(warnings)));
    }

    [Fact]
    public void Failing_background_work_is_a_warning_and_no_fault()
    {
        var report = ReportOn("failing-repairs");

        Assert.Equal("healthy", report.Health!.Status);
        Assert.StartsWith("repairs keep failing at c:1 (", Assert.Single(report.Warnings!));
    }

    private static ClusterReport ReportOn(string code)
    {
        var ring = Reports.RingOf(3);
        var seen = new Sightings([new Sighting("c:1", code, TimeSpan.Zero, "9 requests failed", Failure)]);
        var answers = new ClusterAnswers(HashRing.Of(ring), ring.Nodes[0].Member);
        foreach (var node in answers.Missing)
        {
            var observed = (node.Address == "b:1" ? seen : Sightings.None).Report(TimeSpan.FromMinutes(1));
            var sent = ToProto.Map(ClusterAnswersTests.ReportOf(node.Address) with { Observed = observed });
            answers.Add(FromProto.Map(sent), skew: 0);
        }

        return answers.Report(now: 0, from: 3);
    }
}
